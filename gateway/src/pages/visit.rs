//! One request for a page: who sends it, in which language, and which cookies the response sets.

use super::html::html;
use super::problem::fault_of;
use super::queue_banner::turns;
use super::saved_buyer::TypedBefore;
use crate::services::Desk;
use crate::common::shared_body::SharedBody;
use crate::http::negotiation::takes_gzip;
use crate::http::problem::{Problem, SILENT_SECONDS};
use crate::http::session::{Session, must_be_ours};
use crate::http::{language, session};
use crate::cache::PageBody;
use crate::tokens::Caller;
use axum::extract::{FromRequestParts, RawPathParams};
use axum::response::{IntoResponse, Response};
use http::request::Parts;
use http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::{Actor, GroupId, HoldId, OrderId, PaymentId, ShowtimeId};
use vestibule_web::views::{Colleague, Details, Notice, Turn};
use vestibule_web::{Frame, Language, View};

/// How long a message waits for the next page to show it.
const CONFIRMATION_SECS: u64 = 60;
/// How long the browser remembers a payment with an unknown outcome: no order waits longer for its payment. 7 days.
const UNSURE_SECS: u64 = 7 * 24 * 60 * 60;
/// How long a request waits while a group elects a leader.
const PATIENCE: Duration = Duration::from_secs(8);
/// A page that could not be shown is retried after so many seconds, and more if many people cannot see theirs.
const RETRY_SECS: u32 = 5;
/// The pause before the second try. It doubles up to the maximum: all who wait for a new leader wait at the same time.
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_millis(800);

/// One request for a page, or one form.
pub(super) struct Visit {
    pub(super) desk: Arc<Desk>,
    /// The visitor. `None` for a first visitor, who becomes a guest with the first form.
    pub(super) caller: Option<Caller>,
    /// Who has passed the check of a route of a house, or of operators.
    pub(super) on_duty: Option<Caller>,
    /// The showtime whose gate this browser has passed last, and the version of that gate.
    pub(super) passed: Option<String>,
    /// The key of the page's forms, if it had to be known before the page is made.
    pub(super) key: Option<String>,
    pub(super) language: Language,
    /// The address at which this page can be opened by GET.
    pub(super) path: String,
    /// What the page shows besides its view.
    pub(super) details: Box<Details>,
    /// The showtime in which this page shows where the visitor stands. The banner leaves it out.
    pub(super) about: Option<ShowtimeId>,
    /// What was typed at a checkout that was left.
    pub(super) typed: Option<TypedBefore>,
    /// When the request came.
    pub(super) began: Instant,
    session: Session,
    /// The showtimes for which this browser waits, the newest first, and whether its cookie has to change.
    queues: Vec<ShowtimeId>,
    have_queues_changed: bool,
    /// The showtime from whose page this was sent. Only used to link back.
    came_from: Option<ShowtimeId>,
    still: bool,
    takes_gzip: bool,
    /// The visitor's last change: its group and log index.
    seen: Option<(GroupId, u64)>,
    /// The message of the last form that succeeded.
    confirmation: Option<Confirmation>,
    /// A payment whose outcome was not known.
    unsure: Option<(OrderId, PaymentId)>,
    /// Codes that open a channel.
    codes: BTreeMap<ShowtimeId, String>,
    cookies: Vec<HeaderValue>,
    /// Whether the browser is told to remove what it has stored, such as its copies of tickets.
    pub(super) clears_storage: bool,
}

/// The message that the next page shows after a form has succeeded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Confirmation {
    Left,
    Released,
    Extended,
    Canceled,
    Staying,
}

const CONFIRMATIONS: [(&str, Confirmation); 5] = [
    ("staying", Confirmation::Staying),
    ("left", Confirmation::Left),
    ("released", Confirmation::Released),
    ("extended", Confirmation::Extended),
    ("canceled", Confirmation::Canceled),
];

impl From<Confirmation> for Notice {
    fn from(confirmation: Confirmation) -> Self {
        match confirmation {
            Confirmation::Left => Self::Left,
            Confirmation::Released => Self::Released,
            Confirmation::Extended => Self::Extended,
            Confirmation::Canceled => Self::Canceled,
            Confirmation::Staying => Self::Staying,
        }
    }
}

/// Settings of a page's frame that do not follow from the visit.
#[derive(Debug, Default)]
pub(super) struct FrameSettings {
    /// The name in the header. Without one it is the seller of what the page shows.
    pub(super) heading: Option<String>,
    pub(super) renew_after: Option<u32>,
    pub(super) notice: Option<Notice>,
}

impl FromRequestParts<Arc<Desk>> for Visit {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, desk: &Arc<Desk>) -> Result<Self, Problem> {
        let (site, began) = (desk.site(), Instant::now());
        let mut cookies = Vec::new();
        let mut session = Session::default();
        let caller = if parts.headers.contains_key(header::AUTHORIZATION) {
            Some(Caller::from_request_parts(parts, desk).await?)
        } else {
            // Also without a cookie: another site must not be able to sign this browser in as somebody else.
            if !parts.method.is_safe() {
                must_be_ours(&site, &parts.headers)?;
            }
            session = Session::read(&parts.headers, &site);
            if let Some(own) = session.own(desk).await? {
                cookies.extend(session::renewed(desk, &own).await?);
            }
            let params = RawPathParams::from_request_parts(parts, desk).await;
            let params = params.map_err(|error| Problem::malformed(error.body_text()))?;
            session.caller(desk, &params).await?
        };
        let query = parts.uri.query().unwrap_or_default();
        if let Some(language) = language::asked_for(query) {
            cookies.push(session::set_cookie("lang", language.code(), language::LIVES_SECS, &site)?);
        }
        let seen = session::cookie(&parts.headers, "seen", &site);
        let seen = seen.and_then(|text| {
            let (group, index) = text.split_once('.')?;
            Some((GroupId(group.parse().ok()?), index.parse().ok()?))
        });
        let confirmation = session::cookie(&parts.headers, "said", &site);
        let confirmation = confirmation
            .and_then(|text| CONFIRMATIONS.iter().find(|(name, _)| *name == text))
            .map(|(_, confirmation)| *confirmation);
        let unsure = session::cookie(&parts.headers, "unsure", &site).and_then(|text| {
            let (order, payment) = text.split_once('.')?;
            Some((order.parse().ok()?, payment.parse().ok()?))
        });
        Ok(Self {
            desk: Arc::clone(desk),
            caller,
            on_duty: parts.extensions.get().copied(),
            passed: session::cookie(&parts.headers, "passed", &site),
            key: None,
            language: language::of(query, &parts.headers, &site),
            path: language::without_settings(parts.uri.path(), query),
            details: Box::default(),
            about: None,
            typed: TypedBefore::read(&parts.headers, &site),
            began,
            session,
            queues: session::kept_queues(&parts.headers, &site),
            have_queues_changed: false,
            came_from: came_from(&parts.headers),
            still: language::pairs(query).any(|(name, _)| name == "still"),
            takes_gzip: takes_gzip(&parts.headers),
            seen,
            confirmation,
            unsure,
            codes: session::kept_codes(&parts.headers, &site),
            cookies,
            clears_storage: false,
        })
    }
}

impl Visit {
    /// The log index that a replica of this group must have applied to answer this visitor.
    pub(super) fn index_min(&self, group: GroupId) -> u64 {
        self.seen.filter(|(of, _)| *of == group).map_or(0, |(_, index)| index)
    }

    /// The visitor, for pages that need one.
    pub(super) fn known(&self) -> Result<Caller, Problem> {
        self.caller.ok_or_else(|| Problem::new(Code::NotFound, "there is nothing here for this visitor"))
    }

    /// Finds out who the visitor is in a showtime that the path does not tell, as that of a hold which has ended.
    pub(super) async fn act_in(&mut self, showtime: ShowtimeId) -> Result<(), Problem> {
        self.caller = self.session.caller_in(&self.desk, showtime).await?.or(self.caller);
        Ok(())
    }

    /// Notes whether other pages have to say where the visitor stands in this showtime.
    pub(super) fn note_queue(&mut self, showtime: ShowtimeId, is_in: bool) {
        if self.queues.contains(&showtime) != is_in {
            self.queues.retain(|other| *other != showtime);
            self.queues.splice(..0, is_in.then_some(showtime));
            self.have_queues_changed = true;
        }
    }

    /// The payment of this order whose outcome was not known.
    pub(super) fn unsure_of(&self, order: OrderId) -> Option<PaymentId> {
        self.unsure.filter(|(of, _)| *of == order).map(|(_, payment)| payment)
    }

    /// Remembers in a cookie that the outcome of a payment is unknown. So every gateway knows it, until the order has
    /// ended.
    pub(super) fn be_unsure_of(&mut self, order: OrderId, payment: PaymentId) -> Result<(), Problem> {
        let value = format!("{order}.{payment}");
        self.cookies.push(session::set_cookie("unsure", &value, UNSURE_SECS, &self.desk.site())?);
        Ok(())
    }

    /// After how many seconds to retry a page that cannot be shown now.
    pub(super) fn retry_secs(&self) -> u32 {
        RETRY_SECS + self.desk.returns.next_secs()
    }

    /// The code for a channel of this showtime that this browser has.
    pub(super) fn code_for(&self, showtime: ShowtimeId) -> Option<&String> {
        self.codes.get(&showtime)
    }

    /// The showtime to whose page a form about a hold returns.
    pub(super) async fn showtime_of(&self, hold: HoldId) -> Result<ShowtimeId, Problem> {
        let gone = || Problem::new(Code::HoldGone, "the hold has ended");
        let showtime = patiently(|| self.desk.showtime_of_hold(hold)).await?;
        showtime.or(self.came_from.filter(|showtime| showtime.group() == hold.group())).ok_or_else(gone)
    }

    /// Adds a cookie to the response.
    pub(super) fn keep(&mut self, cookie: HeaderValue) {
        self.cookies.push(cookie);
    }

    /// Renders a page.
    pub(super) async fn page(
        mut self,
        status: StatusCode,
        view: &View,
        settings: FrameSettings,
    ) -> Result<Response, Problem> {
        let key = self.key.take().unwrap_or_else(|| hex(&self.desk.ids.draw().to_be_bytes()));
        let site = self.desk.site();
        if self.confirmation.is_some() {
            // It is shown only once.
            self.cookies.push(session::set_cookie("said", "", 0, &site)?);
        }
        if is_for_buyers(view) || matches!(view, View::People(_)) && self.on_duty.is_none() {
            self.find_turns().await?;
        }
        if let Some(caller) = self.on_duty.filter(|caller| caller.session().is_ok()) {
            self.details.colleague = Some(Box::pin(colleague(&self.desk, caller)).await);
        }
        let mut frame = Frame::new(self.language, self.path, key);
        frame.house = settings.heading;
        frame.renew_after = settings.renew_after;
        frame.notice = settings.notice.or(self.confirmation.map(Notice::from));
        frame.still = self.still;
        let page = match view {
            // It may have ten thousand rows, and would hold up other requests.
            View::GuestList(_) => {
                let view = view.clone();
                let render = move || vestibule_web::render_with(&view, &frame, &self.details).map(PageBody::Own);
                self.desk.file_work.run(render).await?
            }
            view => self.desk.pages.render(view, frame, &self.details),
        };
        // Of a visitor's own pages only that of the seats is long. The others are short, and some contain secrets, which
        // the compressed length could reveal.
        let (body, takes_gzip) = match page.map_err(Problem::internal)? {
            PageBody::Public(body) => (body, self.takes_gzip),
            PageBody::Own(page) => (SharedBody::new(page), self.takes_gzip && matches!(view, View::Seats(_))),
        };
        let gzip = body.gzip_for(takes_gzip, &self.desk.heavy).await?;
        let is_gzip = gzip.is_some();
        let mut response = html(status, gzip.unwrap_or_else(|| body.plain().clone()), site.is_https());
        if is_gzip {
            response.headers_mut().insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        }
        if status == StatusCode::UNPROCESSABLE_ENTITY {
            // So that the browser's back button shows the refused form again, instead of asking to send it once more.
            response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
        }
        if status == StatusCode::SERVICE_UNAVAILABLE {
            let retry_after = settings.renew_after.unwrap_or_else(|| RETRY_SECS + self.desk.returns.next_secs());
            response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(retry_after));
        }
        Ok(with_cookies(response, self.cookies, self.clears_storage))
    }

    /// Renders only the banner that says where the visitor stands.
    pub(super) async fn banner(mut self) -> Result<Response, Problem> {
        self.find_turns().await?;
        let frame = Frame::new(self.language, self.path, hex(&self.desk.ids.draw().to_be_bytes()));
        let banner = vestibule_web::render_turns(&frame, &self.details).map_err(Problem::internal)?;
        Ok(with_cookies(html(StatusCode::OK, banner, self.desk.site().is_https()), self.cookies, self.clears_storage))
    }

    /// Fills the banner, and forgets the queues in which nothing more will happen.
    async fn find_turns(&mut self) -> Result<(), Problem> {
        let others: Vec<_> = self.queues.iter().copied().filter(|id| Some(*id) != self.about).collect();
        let turns = turns(&self.desk, &self.session, &others, self.seen).await;
        for (id, turn) in others.into_iter().zip(&turns) {
            self.note_queue(id, !matches!(turn, None | Some(Turn::Missed { .. })));
        }
        self.details.line.turns = Some(turns.into_iter().flatten().collect());
        if self.have_queues_changed {
            self.cookies.push(session::queues_cookie(&self.queues, &self.desk.site())?);
        }
        Ok(())
    }

    /// Redirects to the page that follows a form. `change` is the group and log index of the form's change.
    pub(super) fn go_on(
        mut self,
        path: &str,
        change: Option<(GroupId, u64)>,
        confirmation: Option<Confirmation>,
    ) -> Result<Response, Problem> {
        if let Some((name, _)) = CONFIRMATIONS.iter().find(|(_, other)| confirmation == Some(*other)) {
            self.cookies.push(session::set_cookie("said", name, CONFIRMATION_SECS, &self.desk.site())?);
        }
        if let Some((group, index)) = change {
            self.cookies.push(session::seen_cookie(group, index, &self.desk.site())?);
        }
        let location = HeaderValue::from_str(path).map_err(Problem::internal)?;
        let headers = [(header::LOCATION, location), (header::CACHE_CONTROL, HeaderValue::from_static("no-store"))];
        Ok(with_cookies((StatusCode::SEE_OTHER, headers).into_response(), self.cookies, self.clears_storage))
    }
}

/// A member as the pages of their house show them. A page does without the name if the directory does not tell it.
async fn colleague(desk: &Desk, caller: Caller) -> Colleague {
    let mut colleague = Colleague::default();
    colleague.scopes = caller.scopes.names();
    if let Ok((Actor::Person(_, name), Some(rank))) = desk.actor(caller).await {
        colleague.who = Some((name, rank.as_str()));
    }
    colleague
}

fn is_for_buyers(view: &View) -> bool {
    use View::{Checkout, Draw, Event, Home, Line, Order, Place, Problem, Seats, Tickets};
    matches!(
        view,
        Home(_) | Event(_) | Line(_) | Draw(_) | Seats(_) | Checkout(_) | Order(_) | Tickets(_) | Place(_) | Problem(_)
    ) || matches!(view, View::Post(vestibule_web::views::PostPage::Contact { .. }))
}

fn came_from(headers: &HeaderMap) -> Option<ShowtimeId> {
    let referer: Uri = headers.get(header::REFERER)?.to_str().ok()?.parse().ok()?;
    referer.path().strip_prefix("/showtimes/")?.split('/').next()?.parse().ok()
}

fn with_cookies(mut response: Response, cookies: Vec<HeaderValue>, clears_storage: bool) -> Response {
    if clears_storage {
        response.headers_mut().insert("clear-site-data", HeaderValue::from_static("\"storage\""));
    }
    for cookie in cookies {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

/// Retries until the cluster answers, for at most [`PATIENCE`]. Commands have an idempotency key, so they take effect
/// only once.
pub(super) async fn patiently<T, E: Into<Problem>, F: Future<Output = Result<T, E>>>(
    ask: impl Fn() -> F,
) -> Result<T, Problem> {
    let until = Instant::now() + PATIENCE;
    let mut pause = PAUSE_MIN;
    loop {
        let problem = match ask().await.map_err(Into::into) {
            // A group that has been silent for long is not waited for.
            Err(problem) if is_passing(&problem) && problem.member(SILENT_SECONDS).is_none() => problem,
            answer => return answer,
        };
        if Instant::now() + pause > until {
            return Err(problem);
        }
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(PAUSE_MAX);
    }
}

/// Whether the problem goes away once the group has a leader again.
pub(super) fn is_passing(problem: &Problem) -> bool {
    matches!(problem.code(), Code::NoLeader | Code::Unavailable | Code::OutcomeUnknown)
}

/// The message at the top of the page after a refused form.
pub(super) fn notice_of(problem: &Problem) -> Option<Notice> {
    Some(Notice::from(fault_of(problem)))
}
