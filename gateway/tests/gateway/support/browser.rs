//! A browser without scripts: it keeps cookies, follows redirects, and sends the forms on pages.

use super::World;
use http::{HeaderMap, StatusCode};
use std::collections::BTreeMap;
use std::time::Duration;

/// The gateway's public URL in tests.
pub const ORIGIN: &str = "https://tickets.example";

pub struct Browser<'a> {
    world: &'a World,
    pub cookies: BTreeMap<String, String>,
    /// The current URL path.
    pub path: String,
    pub page: Page,
    /// The IP address from which it connects.
    address: Option<String>,
    extra_headers: Vec<(String, String)>,
}

#[derive(Debug, Clone, Default)]
pub struct Page {
    pub status: u16,
    pub headers: HeaderMap,
    pub html: String,
}

impl<'a> Browser<'a> {
    pub fn new(world: &'a World) -> Self {
        Self {
            world,
            cookies: BTreeMap::new(),
            path: String::new(),
            page: Page::default(),
            address: None,
            extra_headers: Vec::new(),
        }
    }

    /// Sends every request from this IP address.
    #[allow(clippy::wrong_self_convention, reason = "it names the sender, like `Call::from`")]
    pub fn from_address(self, address: &str) -> Self {
        Self { address: Some(address.to_owned()), ..self }
    }

    /// Adds a header to every request, as a proxy would.
    pub fn with_header(mut self, name: &str, value: &str) -> Self {
        self.extra_headers.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Copies this browser and connects it to another gateway.
    pub fn at(&self, world: &'a World) -> Self {
        Self {
            world,
            cookies: self.cookies.clone(),
            path: self.path.clone(),
            page: self.page.clone(),
            address: self.address.clone(),
            extra_headers: self.extra_headers.clone(),
        }
    }

    /// Opens a URL and follows redirects.
    pub async fn open(&mut self, path: &str) -> &Page {
        self.send("GET", path, String::new()).await
    }

    /// The body of the form that goes to `action`: its hidden fields and the typed values.
    #[track_caller]
    pub fn fill(&self, action: &str, typed: &[(&str, &str)]) -> String {
        let form = self.page.form(action);
        let hidden = form.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let hidden = hidden.filter(|(name, _)| typed.iter().all(|(other, _)| other != name));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(hidden).extend_pairs(typed).finish()
    }

    /// Submits a form with the boxes that the page has ticked.
    pub async fn submit_ticked(&mut self, action: &str) -> &Page {
        let inputs = self.page.html.split("<input").skip(1).filter_map(|input| input.split('>').next());
        let field = |input| Some((unescaped(attribute(input, "name")?), unescaped(attribute(input, "value")?)));
        let ticked: Vec<_> = inputs.filter(|input| input.ends_with(" checked")).filter_map(field).collect();
        self.submit(action, &Vec::from_iter(ticked.iter().map(|(name, value)| (&**name, &**value)))).await
    }

    /// Submits every control of a form as the page shows it, except for what is typed. Typing nothing unticks a box.
    pub async fn submit_as_shown(&mut self, action: &str, typed: &[(&str, &str)]) -> &Page {
        let shown = self.page.controls(action);
        let shown = shown.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let kept = shown.filter(|(name, _)| typed.iter().all(|(other, _)| other != name));
        let is_box = |name: &str| {
            tags(self.page.form_html(action), "input")
                .any(|input| attribute(input, "name") == Some(name) && attribute(input, "type") == Some("checkbox"))
        };
        let typed = typed.iter().copied().filter(|(name, value)| !value.is_empty() || !is_box(name));
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(kept).extend_pairs(typed).finish();
        self.send("POST", action, body).await
    }

    pub async fn submit(&mut self, action: &str, typed: &[(&str, &str)]) -> &Page {
        let body = self.fill(action, typed);
        self.send("POST", action, body).await
    }

    /// Sends a request, and follows redirects.
    pub async fn send(&mut self, method: &str, path: &str, body: String) -> &Page {
        let mut method = method.to_owned();
        let mut path = path.to_owned();
        let mut body = body;
        for _ in 0..5 {
            let answer = self.send_once(&method, &path, body).await;
            if answer.status != StatusCode::SEE_OTHER.as_u16() {
                self.path = path;
                self.page = answer;
                return &self.page;
            }
            path = answer.headers["location"].to_str().unwrap().to_owned();
            method = "GET".to_owned();
            body = String::new();
        }
        panic!("{path} leads in a circle");
    }

    /// Sends one request with browser headers, without following redirects.
    pub async fn send_once(&mut self, method: &str, path: &str, body: String) -> Page {
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let mut call = self.world.plain(method, path).header("accept", "text/html,application/xhtml+xml,*/*;q=0.8");
        if let Some(address) = &self.address {
            call = call.from(address);
        }
        for (name, value) in &self.extra_headers {
            call = call.header(name, value);
        }
        if !cookies.is_empty() {
            call = call.header("cookie", &cookies.join("; "));
        }
        if method == "POST" {
            call = call.header("origin", ORIGIN).header("content-type", "application/x-www-form-urlencoded");
            call = call.header("referer", &format!("{ORIGIN}{}", self.path));
        }
        let answer = call.body(body).send().await;
        for cookie in answer.headers.get_all("set-cookie") {
            let (pair, settings) = cookie.to_str().unwrap().split_once(';').unwrap();
            let (name, value) = pair.split_once('=').unwrap();
            let same_site = if name == "__Host-organiser" { "SameSite=Strict" } else { "SameSite=Lax" };
            assert_eq!(settings.contains("HttpOnly"), name != "__Host-signed-out", "{name}:{settings}");
            for setting in [same_site, "Secure", "Path=/"] {
                assert!(settings.contains(setting), "{name} lacks {setting}:{settings}");
            }
            assert!(name.starts_with("__Host-") && !settings.contains("Domain"), "{name}{settings}");
            if settings.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
        let mut html = String::from_utf8(answer.body.to_vec()).unwrap();
        // Only scripts show these texts, so no assertion may find them.
        if let Some(start) = html.find("<template id=\"queue-parts\">") {
            html.replace_range(start..start + html[start..].find("</template>").unwrap(), "<template>");
        }
        assert!(!html.contains("We couldn’t accept this."), "{method} {path} is refused without a reason: {html}");
        Page { status: answer.status.as_u16(), headers: answer.headers, html }
    }
}

impl Page {
    #[track_caller]
    pub fn expect(&self, status: u16, page_kind: &str) -> &Self {
        assert_eq!((self.status, self.kind()), (status, page_kind), "{}", self.html);
        self
    }

    /// Identifies the page, by the queue state that scripts read or by markup unique to it.
    pub fn kind(&self) -> &str {
        let marks = [
            ("<body class=\"seat-picker\">", "seats"),
            ("/order\" novalidate>", "checkout"),
            ("/pay\" novalidate>", "to_pay"),
            ("data-print>", "paid"),
            ("action=\"/place/", "place"),
            ("class=\"poster-title\"", "event"),
            ("role=\"search\"", "home"),
            ("action=\"/sign-in/", "sign_in"),
            ("ctl sign-in", "no_sign_in"),
            ("href=\"/organiser?past=1\"", "evenings"),
            ("<form id=\"do\"", "cluster"),
            ("class=\"stats\"", "console"),
            ("class=\"steps push\"", "planner"),
        ];
        let mark = marks.iter().find(|(mark, _)| self.html.contains(mark)).map(|(_, name)| *name);
        attribute(&self.html, "data-stand").or(mark).unwrap_or("other")
    }

    /// The id of the current hold, taken from its form actions.
    #[track_caller]
    pub fn hold(&self) -> String {
        self.link("/holds/hold_").split('/').nth(2).unwrap().to_owned()
    }

    pub fn contains(&self, text: &str) -> bool {
        self.html.contains(text)
    }

    /// The first URL on the page that starts with `prefix`.
    #[track_caller]
    pub fn link(&self, prefix: &str) -> String {
        let html = unescaped(&self.html);
        let at = html.find(prefix).unwrap_or_else(|| panic!("no {prefix}: {}", self.html));
        let rest = &html[at..];
        rest[..rest.find(['"', '<', ' ']).unwrap()].to_owned()
    }

    /// The short link of the first order on the page, without the name of a download.
    #[track_caller]
    pub fn ticket_link(&self) -> String {
        self.link("/t/").split('/').take(3).collect::<Vec<_>>().join("/")
    }

    /// The hidden fields of the form that goes to `action`.
    #[track_caller]
    pub fn form(&self, action: &str) -> Vec<(String, String)> {
        let hidden = tags(self.form_html(action), "input").filter(|input| attribute(input, "type") == Some("hidden"));
        let field = |input| Some((unescaped(attribute(input, "name")?), unescaped(attribute(input, "value")?)));
        hidden.filter_map(field).collect()
    }

    /// What a browser would submit for the form that goes to `action`, if nothing is typed.
    #[track_caller]
    pub fn controls(&self, action: &str) -> Vec<(String, String)> {
        let form = self.form_html(action);
        let mut controls = Vec::new();
        for input in tags(form, "input") {
            let is_choice = matches!(attribute(input, "type"), Some("checkbox" | "radio"));
            if !is_choice || has_flag(input, "checked") {
                controls.push((input, attribute(input, "value").unwrap_or(if is_choice { "on" } else { "" })));
            }
        }
        controls.extend(elements(form, "textarea"));
        for (select, options) in elements(form, "select") {
            let options = elements(options, "option");
            let chosen = options.iter().find(|(option, _)| has_flag(option, "selected")).or(options.first());
            controls.push((select, chosen.map_or("", |&(option, text)| attribute(option, "value").unwrap_or(text))));
        }
        let enabled = controls.into_iter().filter(|(tag, _)| !has_flag(tag, "disabled"));
        enabled.filter_map(|(tag, value)| Some((unescaped(attribute(tag, "name")?), unescaped(value)))).collect()
    }

    #[track_caller]
    fn form_html(&self, action: &str) -> &str {
        let mut forms = elements(&self.html, "form").into_iter();
        let form = forms.find(|(tag, _)| attribute(tag, "action").is_some_and(|to| unescaped(to) == action));
        form.unwrap_or_else(|| panic!("no form goes to {action}: {}", self.html)).1
    }
}

/// The attributes and the content of each element with this name.
fn elements<'a>(html: &'a str, name: &str) -> Vec<(&'a str, &'a str)> {
    let end = format!("</{name}");
    html.split(&format!("<{name}")).skip(1).filter_map(|rest| rest.split(&end).next()?.split_once('>')).collect()
}

/// The attributes of each element with this name.
fn tags<'a>(html: &'a str, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    elements(html, name).into_iter().map(|(tag, _)| tag)
}

fn has_flag(tag: &str, name: &str) -> bool {
    // Every second piece is the value of an attribute.
    tag.split('"').step_by(2).any(|names| names.split_whitespace().any(|it| it == name))
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    rest.split('"').next()
}

fn unescaped(text: &str) -> String {
    let plain = text.replace("&#x2f;", "/").replace("&#x27;", "'").replace("&quot;", "\"");
    plain.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

/// A browser signed in as an organiser through a sign-in link.
pub async fn signed_in<'a>(world: &'a World, organisation: &str) -> Browser<'a> {
    let link = world.gateway.sign_in_link(organisation, Duration::from_secs(60)).await.unwrap();
    let path = link.strip_prefix(ORIGIN).unwrap().to_owned();
    let mut browser = Browser::new(world);
    browser.open(&path).await.expect(200, "sign_in");
    browser.submit(&path, &[]).await;
    browser
}
