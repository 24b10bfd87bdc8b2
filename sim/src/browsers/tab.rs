//! A browser without scripts: it keeps cookies, follows redirects and submits the forms of a page.

use crate::dice::Dice;
use crate::extension::Site;
use crate::web::raw_http::Request;
use std::collections::BTreeMap;
use std::time::Duration;

/// The attempts of one request, each of which may go to another gateway.
const ATTEMPTS_MAX: usize = 3;
const REDIRECTS_MAX: usize = 5;
const RETRY: Duration = Duration::from_millis(300);

#[derive(Clone)]
pub(super) struct Tab<'a> {
    site: &'a Site,
    name: String,
    pub(super) cookies: BTreeMap<String, String>,
}

/// A page, after all redirects.
pub(super) struct Page {
    pub(super) path: String,
    pub(super) status: u16,
    pub(super) html: String,
}

/// A form with its hidden fields, and with the fields that the buyer has filled in.
pub(super) struct Form {
    action: String,
    fields: Vec<(String, String)>,
}

/// Why there is no page.
pub(super) enum Stop {
    /// The gateways are unreachable or overloaded, which faults excuse.
    Unavailable,
    /// A gateway has answered wrongly.
    Violation(String),
}

impl<'a> Tab<'a> {
    pub(super) fn new(site: &'a Site, name: String) -> Self {
        Self { site, name, cookies: BTreeMap::new() }
    }

    pub(super) async fn open(&mut self, path: &str, dice: &mut Dice) -> Result<Page, Stop> {
        self.navigate("GET", path.to_owned(), String::new(), dice).await
    }

    /// Submits a form. A retry sends the same form again, as a reload does.
    pub(super) async fn submit(&mut self, form: &Form, dice: &mut Dice) -> Result<Page, Stop> {
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(&form.fields).finish();
        self.navigate("POST", form.action.clone(), body, dice).await
    }

    async fn navigate(
        &mut self,
        method: &'static str,
        path: String,
        body: String,
        dice: &mut Dice,
    ) -> Result<Page, Stop> {
        let mut request = Request { method, path, headers: Vec::new(), body };
        let mut attempts = 0;
        let mut redirects = 0;
        while attempts < ATTEMPTS_MAX {
            request.headers = self.headers();
            let response = request.fetch(1 + dice.index(self.site.options.gateways), &self.site.trace).await;
            let status = response.as_ref().map_or("no response".to_owned(), |response| response.status.to_string());
            let exchange = format!("{} {}: {status}", request.method, request.path);
            self.site.trace.note(&self.name, &exchange);
            let Some(response) = response.filter(|response| !matches!(response.status, 408 | 429 | 501..)) else {
                attempts += 1;
                tokio::time::sleep(RETRY).await;
                continue;
            };
            response.headers("set-cookie").for_each(|cookie| self.store_cookie(cookie));
            match response.headers("location").next() {
                _ if matches!(response.status, 400 | 405 | 415 | 500) => return Err(Stop::Violation(exchange)),
                Some(_) if redirects == REDIRECTS_MAX => {
                    return Err(Stop::Violation(format!("{exchange}: a redirect loop")));
                }
                Some(location) => {
                    let path = location.split('#').next().unwrap_or_default().to_owned();
                    request = Request { method: "GET", path, headers: Vec::new(), body: String::new() };
                    redirects += 1;
                }
                None if !response.body.contains("</html>") => {
                    return Err(Stop::Violation(format!("{exchange}: no page")));
                }
                None => return Ok(Page { path: request.path, status: response.status, html: response.body.clone() }),
            }
        }
        Err(Stop::Unavailable)
    }

    fn headers(&self) -> Vec<(&'static str, String)> {
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        vec![
            ("accept", "text/html".to_owned()),
            ("content-type", "application/x-www-form-urlencoded".to_owned()),
            ("sec-fetch-site", "same-origin".to_owned()),
            ("cookie", cookies.join("; ")),
        ]
    }

    fn store_cookie(&mut self, cookie: &str) {
        let Some((name, value)) = cookie.split(';').next().and_then(|pair| pair.split_once('=')) else { return };
        match cookie.contains("Max-Age=0") {
            true => self.cookies.remove(name),
            false => self.cookies.insert(name.to_owned(), value.to_owned()),
        };
    }
}

impl Page {
    /// The first form whose action ends like this.
    pub(super) fn form(&self, ending: &str) -> Option<Form> {
        self.html.split("<form").skip(1).find_map(|form| {
            let form = form.split("</form>").next()?;
            let action = attribute(form, "action").filter(|action| action.ends_with(ending))?;
            let hidden = form.split("<input").filter(|input| attribute(input, "type").as_deref() == Some("hidden"));
            let fields = hidden.filter_map(|input| attribute(input, "name").zip(attribute(input, "value")));
            Some(Form { action, fields: fields.collect() })
        })
    }

    /// The first link whose target contains this text.
    pub(super) fn link(&self, part: &str) -> Option<String> {
        self.html.split("<a").filter_map(|link| attribute(link, "href")).find(|target| target.contains(part))
    }
}

impl Form {
    /// Fills in a field, or presses a button that has a name.
    pub(super) fn with(mut self, name: &str, value: &str) -> Self {
        self.fields.retain(|(other, _)| other != name);
        self.fields.push((name.to_owned(), value.to_owned()));
        self
    }
}

/// The value of an attribute of the tag that `html` begins in.
fn attribute(html: &str, name: &str) -> Option<String> {
    let (_, rest) = html.split('>').next()?.split_once(&format!(" {name}=\""))?;
    Some(rest.split('"').next()?.replace("&#x2f;", "/").replace("&amp;", "&"))
}
