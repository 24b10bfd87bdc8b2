//! A real Chromium, driven over WebDriver by the `chromedriver` that comes with it.

use crate::support::{TIMEOUT, eventually};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use vestibule_servers::find_program;

/// The JSON key of a WebDriver element reference.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// WebDriver codes for non-printing keys.
pub(crate) const TAB: char = '\u{e004}';
pub(crate) const ENTER: char = '\u{e007}';
pub(crate) const SPACE: char = ' ';

/// The chromedriver process. Dropping this stops it and all its browsers.
pub(crate) struct Driver {
    process: Child,
    port: u16,
}

impl Driver {
    /// Starts chromedriver. The test is skipped if it or Chromium is not installed, and fails for any other reason.
    pub(crate) fn start() -> Option<Self> {
        find_program("chromium", "run `apt-get install chromium`")?;
        let mut process = Command::new(find_program("chromedriver", "run `apt-get install chromium-driver`")?)
            .arg("--port=0")
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("chromedriver starts");
        let lines = BufReader::new(process.stdout.take().expect("stdout is piped and taken only once")).lines();
        let port = lines
            .map_while(Result::ok)
            .find_map(|line| line.split_once("successfully on port ")?.1.trim_end_matches('.').parse().ok());
        Some(Self { process, port: port.expect("chromedriver says where it listens") })
    }

    /// Opens a window with its own cookies.
    pub(crate) fn window(&self, width: u32, height: u32) -> Window<'_> {
        self.window_with(width, height, json!({}), Vec::new())
    }

    /// Opens a window with JavaScript disabled.
    pub(crate) fn window_without_script(&self, width: u32, height: u32) -> Window<'_> {
        self.window_with(width, height, json!({ "profile.managed_default_content_settings.javascript": 2 }), Vec::new())
    }

    /// Opens a window whose camera plays a Y4M file. The file is read each time that a page starts the camera.
    pub(crate) fn window_with_camera(&self, width: u32, height: u32, video: &std::path::Path) -> Window<'_> {
        let flags = vec![
            "--use-fake-ui-for-media-stream".to_owned(),
            "--use-fake-device-for-media-stream".to_owned(),
            format!("--use-file-for-fake-video-capture={}", video.display()),
        ];
        self.window_with(width, height, json!({}), flags)
    }

    fn window_with(&self, width: u32, height: u32, preferences: Value, flags: Vec<String>) -> Window<'_> {
        let mut args = vec![
            "--headless=new".to_owned(),
            "--disable-gpu".to_owned(),
            "--disable-quic".to_owned(),
            "--no-first-run".to_owned(),
            "--disable-background-networking".to_owned(),
            "--disable-component-update".to_owned(),
            "--disable-sync".to_owned(),
            "--hide-scrollbars".to_owned(),
            format!("--window-size={width},{height}"),
        ];
        args.extend(flags);
        // Chromium does not start as root otherwise.
        let is_root = Command::new("id").arg("-u").output().is_ok_and(|output| output.stdout == b"0\n");
        args.extend(is_root.then(|| "--no-sandbox".to_owned()));
        let options = json!({ "args": args, "prefs": preferences });
        let wish = json!({ "capabilities": { "alwaysMatch": { "goog:chromeOptions": options } } });
        let session = self.call("POST", "/session", &wish).expect("a browser starts");
        let session = session["sessionId"].as_str().expect("a session").to_owned();
        let window = Window { driver: self, session };
        // A real window cannot be as narrow as a phone.
        let metrics = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600 });
        window.command("Emulation.setDeviceMetricsOverride", &metrics);
        window
    }

    /// Sends a WebDriver request. `Err` is the driver's error message.
    fn call(&self, method: &str, path: &str, body: &Value) -> Result<Value, String> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).expect("the driver listens");
        stream.set_read_timeout(Some(TIMEOUT)).expect("a time limit");
        let body = if method == "POST" { body.to_string() } else { String::new() };
        let head = format!("{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nConnection: close", self.port);
        write!(stream, "{head}\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}", body.len())
            .expect("the request is sent");
        // chromedriver ignores `Connection: close`, so read by content length.
        let mut stream = BufReader::new(stream);
        let mut len = 0;
        loop {
            let mut line = String::new();
            stream.read_line(&mut line).expect("an answer");
            match line.trim_end().split_once(':') {
                Some((name, value)) if name.eq_ignore_ascii_case("content-length") => {
                    len = value.trim().parse().expect("a length");
                }
                None if line.trim_end().is_empty() => break,
                _ => {}
            }
        }
        let mut answer = vec![0; len];
        stream.read_exact(&mut answer).expect("the whole answer");
        let mut answer: Value = serde_json::from_slice(&answer).expect("JSON");
        let value = answer["value"].take();
        match value["error"].as_str() {
            Some(error) => Err(format!("{error}: {}", value["message"].as_str().unwrap_or_default())),
            None => Ok(value),
        }
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Use SIGTERM: after SIGKILL, chromedriver's browsers would keep running.
        let _ = Command::new("kill").arg(self.process.id().to_string()).status();
        let _ = self.process.wait();
    }
}

pub(crate) struct Window<'a> {
    driver: &'a Driver,
    session: String,
}

impl Window<'_> {
    fn post(&self, path: &str, body: &Value) -> Result<Value, String> {
        self.driver.call("POST", &format!("/session/{}{path}", self.session), body)
    }

    fn get(&self, path: &str) -> Result<Value, String> {
        self.driver.call("GET", &format!("/session/{}{path}", self.session), &Value::Null)
    }

    /// Sends a Chrome DevTools Protocol command.
    pub(crate) fn command(&self, name: &str, settings: &Value) -> Value {
        self.post("/goog/cdp/execute", &json!({ "cmd": name, "params": settings })).expect("the CDP command succeeds")
    }

    /// Opens a URL and waits for the page to load.
    pub(crate) fn open(&self, url: &str) {
        self.post("/url", &json!({ "url": url })).expect("the page opens");
    }

    /// Navigates to the previous page.
    pub(crate) fn back(&self) {
        self.post("/back", &json!({})).expect("the browser has a previous page");
    }

    pub(crate) fn url(&self) -> String {
        self.get("/url").expect("an address").as_str().expect("text").to_owned()
    }

    /// Runs a script in the page, and returns its result.
    pub(crate) fn run(&self, script: &str) -> Value {
        self.post("/execute/sync", &json!({ "script": script, "args": [] })).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Runs an asynchronous script, which passes its result to the last of `arguments`.
    pub(crate) fn run_async(&self, script: &str) -> Value {
        self.post("/execute/async", &json!({ "script": script, "args": [] })).unwrap_or_else(|error| panic!("{error}"))
    }

    /// The first visible element that a selector finds.
    fn find(&self, selector: &str) -> Option<String> {
        let found = self.post("/elements", &json!({ "using": "css selector", "value": selector })).ok()?;
        let ids = found.as_array()?.iter().filter_map(|element| element[ELEMENT].as_str());
        ids.map(str::to_owned).find(|id| self.get(&format!("/element/{id}/displayed")) == Ok(json!(true)))
    }

    /// Waits until an element is visible, and returns its text.
    #[track_caller]
    pub(crate) fn wait_for(&self, selector: &str) -> String {
        let began = Instant::now();
        while began.elapsed() < TIMEOUT / 4 {
            if let Some(text) = self.text(selector) {
                return text;
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        panic!("no {selector} at {}: {}", self.url(), self.text("body").unwrap_or_default());
    }

    /// The text of the first visible element.
    pub(crate) fn text(&self, selector: &str) -> Option<String> {
        let text = self.get(&format!("/element/{}/text", self.find(selector)?)).ok()?;
        text.as_str().map(str::to_owned)
    }

    /// Clicks an element as soon as that is possible.
    pub(crate) fn click(&self, selector: &str) {
        eventually(&format!("{selector} can be pressed"), || {
            let pressed = self.post(&format!("/element/{}/click", self.find(selector)?), &json!({})).ok();
            if pressed.is_none() {
                // The basket may cover the element, so scroll it into view as a user would.
                let script = "document.querySelector(arguments[0])?.scrollIntoView({block: 'center'})";
                self.post("/execute/sync", &json!({"script": script, "args": [selector]})).ok();
            }
            pressed
        });
    }

    /// Replaces the text in a field.
    pub(crate) fn fill_in(&self, selector: &str, text: &str) {
        eventually(&format!("{selector} takes text"), || {
            let field = self.find(selector)?;
            self.post(&format!("/element/{field}/clear"), &json!({})).ok()?;
            self.post(&format!("/element/{field}/value"), &json!({ "text": text })).ok()
        });
    }

    /// Chooses a file.
    pub(crate) fn attach(&self, selector: &str, file: &std::path::Path) {
        eventually(&format!("{selector} takes a file"), || {
            let field = self.find(selector)?;
            self.post(&format!("/element/{field}/value"), &json!({ "text": file })).ok()
        });
    }

    /// Types on the keyboard, wherever the focus is.
    pub(crate) fn send_keys(&self, keys: impl IntoIterator<Item = char>) {
        let one = |key: char| [json!({"type": "keyDown", "value": key}), json!({"type": "keyUp", "value": key})];
        let actions: Vec<Value> = keys.into_iter().flat_map(one).collect();
        self.post("/actions", &json!({ "actions": [{ "type": "key", "id": "keyboard", "actions": actions }] }))
            .expect("keys can be pressed");
    }

    /// Clicks at a point in the window.
    pub(crate) fn click_at(&self, x: i64, y: i64) {
        let actions = json!([
            { "type": "pointerMove", "duration": 0, "x": x, "y": y },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerUp", "button": 0 },
        ]);
        let mouse = json!({ "type": "pointer", "id": "mouse", "actions": actions });
        self.post("/actions", &json!({ "actions": [mouse] })).expect("the mouse can be pressed");
    }

    /// Drags the mouse from one point of the window to another.
    pub(crate) fn drag(&self, (from_x, from_y): (i64, i64), (to_x, to_y): (i64, i64)) {
        let actions = json!([
            { "type": "pointerMove", "duration": 0, "x": from_x, "y": from_y },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerMove", "duration": 50, "x": to_x, "y": to_y },
            { "type": "pointerUp", "button": 0 },
        ]);
        let mouse = json!({ "type": "pointer", "id": "mouse", "actions": actions });
        self.post("/actions", &json!({ "actions": [mouse] })).expect("the mouse can be dragged");
    }

    /// Saves a full-page screenshot in the directory `VESTIBULE_PICTURES`, if that is set.
    pub(crate) fn screenshot(&self, name: &str) {
        let Ok(directory) = std::env::var("VESTIBULE_PICTURES") else { return };
        let taken = self.command("Page.captureScreenshot", &json!({ "captureBeyondViewport": true }));
        let path = std::path::Path::new(&directory).join(format!("{name}.png.base64"));
        std::fs::write(path, taken["data"].as_str().expect("a picture")).expect("the file can be written");
    }
}

impl Drop for Window<'_> {
    fn drop(&mut self) {
        let _ = self.driver.call("DELETE", &format!("/session/{}", self.session), &Value::Null);
    }
}
