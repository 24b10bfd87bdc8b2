//! A site behind a room, whose proxy asks `/guard`, and the visitors of that site.

use super::browser::{Browser, ORIGIN, Page};
use super::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::Duration;

pub const SITE: &str = "https://shop.example";
/// The address of the site's proxy, which the gateway trusts.
const PROXY: &str = "10.0.0.1";

pub struct GuardedSite {
    pub world: World,
    pub id: String,
    pub secret: String,
    pub run: String,
}

impl GuardedSite {
    /// A room that admits one visitor for 20 minutes and behaves as in version 0.4.0, unless `settings` say otherwise.
    pub async fn new(settings: Value) -> Self {
        Self::in_world(World::new(), settings).await
    }

    pub async fn in_world(world: World, settings: Value) -> Self {
        let world = world.with_public_url(ORIGIN).with_rate_limit(100, &[PROXY]);
        let mut body = json!({
            "name": "Summer sale",
            "renewOnActivity": false, "crossSiteCookie": false, "autoAdmit": false,
            "returnUrls": [format!("{SITE}/sale")],
            "admission": {"maxActive": 1, "ratePerMinute": 6_000, "sessionSeconds": 1_200},
        });
        body.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
        let token = world.organizer().await;
        let room = world.post("/api/v1/rooms").token(&token).json(body).send().await.expect(StatusCode::CREATED);
        let text = |name: &str| room[name].as_str().unwrap().to_owned();
        Self { id: text("roomId"), secret: text("secret"), run: text("showtimeId"), world }
    }

    pub fn visitor(&self) -> Visitor<'_> {
        Visitor { site: self, browser: Browser::new(&self.world), cookies: BTreeMap::new(), address: "203.0.113.9" }
    }

    /// A visitor who has gone through the queue.
    pub async fn admitted(&self) -> Visitor<'_> {
        let mut visitor = self.visitor();
        visitor.join("/sale").await;
        let callback = visitor.exit_url();
        visitor.load(&callback).await;
        visitor
    }

    pub async fn pass(&self, secs: u64) {
        self.world.advance(Duration::from_secs(secs)).await;
    }

    pub async fn rotate_secret(&self, body: Value) {
        let path = format!("/api/v1/rooms/{}/secret", self.id);
        let token = self.world.organizer().await;
        self.world.post(&path).token(&token).json(body).send().await.expect(StatusCode::OK);
    }
}

/// A browser, with separate cookies for the gateway and for the site.
pub struct Visitor<'a> {
    site: &'a GuardedSite,
    pub browser: Browser<'a>,
    pub cookies: BTreeMap<String, String>,
    pub address: &'static str,
}

impl Visitor<'_> {
    /// Loads a page of the site. Returns the gateway's response to the proxy.
    pub async fn load(&mut self, url: &str) -> TestResponse {
        self.request(url, "", &[("accept", "text/html")]).await
    }

    /// Like `load`, with further parameters for the guard and other headers.
    pub async fn request(&mut self, url: &str, parameters: &str, headers: &[(&str, &str)]) -> TestResponse {
        let target = url.strip_prefix(SITE).unwrap_or(url);
        let path = match target.strip_prefix("/.vestibule") {
            Some(callback) => format!("/guard/{}{callback}", self.site.id),
            None => format!("/guard/{}?{parameters}", self.site.id),
        };
        let cookie = self.cookie_header();
        let forwarded = [
            ("x-forwarded-proto", "https"),
            ("x-forwarded-host", "shop.example"),
            ("x-forwarded-uri", target),
            ("x-forwarded-for", self.address),
            ("cookie", &cookie),
        ];
        let mut call = self.site.world.plain("GET", &path).from(PROXY);
        for (name, value) in headers.iter().chain(&forwarded) {
            call = call.header(name, value);
        }
        let response = call.send().await;
        if let Some((pair, attributes)) = response.header("set-cookie").split_once(';') {
            assert!(!response.status.is_success(), "proxies may drop the cookie of a 200");
            assert!(
                attributes.contains("HttpOnly; SameSite=")
                    && attributes.ends_with("; Secure")
                    && !attributes.contains("Domain")
            );
            let (name, value) = pair.split_once('=').unwrap();
            self.cookies.insert(name.to_owned(), value.to_owned());
        }
        response
    }

    pub fn cookie_header(&self) -> String {
        self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("; ")
    }

    /// Whether a script's request reaches the site.
    pub async fn is_let_in(&mut self) -> bool {
        self.request("/sale", "", &[]).await.status == StatusCode::OK
    }

    /// Follows a redirect to the gateway.
    pub async fn follow(&mut self, response: &TestResponse) -> &Page {
        assert_eq!(response.status, StatusCode::SEE_OTHER);
        self.browser.open(response.header("location").strip_prefix(ORIGIN).unwrap()).await
    }

    /// Asks for a page of the site, and joins the queue.
    pub async fn join(&mut self, url: &str) -> &Page {
        let response = self.load(url).await;
        self.follow(&response).await.expect(200, "outside");
        self.submit("join").await
    }

    /// Submits a form of the queue page.
    pub async fn submit(&mut self, action: &str) -> &Page {
        self.browser.submit(&format!("/showtimes/{}/{action}", self.site.run), &[("enter", "1")]).await
    }

    /// Reloads the queue page, and returns its state.
    pub async fn queue_state(&mut self) -> String {
        self.browser.open(&format!("/showtimes/{}", self.site.run)).await.kind().to_owned()
    }

    /// The URL to which the current page sends an admitted visitor.
    #[track_caller]
    pub fn exit_url(&self) -> String {
        let page = self.browser.page.expect(200, "admitted");
        page.headers["refresh"].to_str().unwrap().strip_prefix("0; url=").unwrap().to_owned()
    }
}
