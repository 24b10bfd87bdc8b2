//! The context of a page request: the visitor, their language, and the cookies to set on the response.

use super::html::html;
use super::join_receipt;
use super::performance_nav::{load_performance_nav, load_tour_nav};
use super::problem::error_view;
use super::queue_banner::load_queue_statuses;
use super::retry::with_retry;
use super::saved_buyer::SavedBuyer;
use crate::cache::PageBody;
use crate::common::shared_body::SharedBody;
use crate::http::extract::PathParams;
use crate::http::negotiation::accepts_gzip;
use crate::http::problem::Problem;
use crate::http::session::{JoinedQueues, QUEUES_MAX, Session, require_same_origin};
use crate::http::{cache_control, language, session};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Response};
use futures::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::{Actor, GroupId, HoldId, OrderId, PaymentId, ShowtimeId};
use vestibule_web::views::{Compression, CurrentMember, MemberIdentity, Notice, Turn};
use vestibule_web::{Frame, Language, PageView, render_page};

/// Lifetime of the flash message cookie.
const CONFIRMATION_SECS: u64 = 60;
/// Lifetime of the cookie that records a payment with an unknown outcome: 7 days. No order waits longer for its
/// payment.
const UNKNOWN_PAYMENT_TTL_SECS: u64 = 7 * 24 * 60 * 60;
/// The `sales` cookie lists this many showtimes, the newest first, for 400 days.
const PAST_SALES_MAX: usize = 16;
const PAST_SALES_TTL_SECS: u64 = 400 * 24 * 60 * 60;
/// Base delay before an unavailable page reloads. The delay grows when many visitors are affected.
const RETRY_SECS: u32 = 5;

/// The extractor for a page request or form submission. It also builds the response.
pub(crate) struct Visit {
    pub(crate) app: Arc<AppState>,
    /// The visitor. `None` for a new visitor, who becomes a guest on submitting their first form.
    pub(crate) caller: Option<Caller>,
    /// The caller who passed the authorisation check of a staff or operator route.
    pub(crate) staff_caller: Option<Caller>,
    /// The showtime whose gate this browser has passed last, and the version of that gate.
    pub(crate) passed_gate: Option<String>,
    /// The key for the page's forms, if it was needed before rendering.
    pub(crate) key: Option<String>,
    pub(crate) language: Language,
    /// The URL at which a GET shows this page.
    pub(crate) path: String,
    /// Whether the browser says that the request did not begin on one of our pages.
    pub(crate) is_from_elsewhere: bool,
    pub(crate) referer: Option<HeaderValue>,
    /// The parts of the frame that a handler knows, such as the seller. Rendering adds the rest.
    pub(crate) frame: Box<Frame>,
    /// The showtime whose queue status this page already shows. The banner omits it.
    pub(crate) current_showtime: Option<ShowtimeId>,
    /// The showtime of the paid order that this page shows. The banner does not warn that its queue is unreachable.
    pub(crate) paid_showtime: Option<ShowtimeId>,
    /// The buyer details from an unfinished checkout.
    pub(crate) saved_buyer: Option<SavedBuyer>,
    /// When the request arrived.
    pub(crate) started_at: Instant,
    /// The short link by which an order was opened. It replaces the order's own path.
    pub(crate) order_link: Option<String>,
    /// Whether this browser belongs to the buyer of the order behind `order_link`.
    pub(crate) is_on_buyers_device: bool,
    /// The code of the link by which a waitlist offer was opened.
    pub(crate) offer_code: Option<String>,
    session: Session,
    /// The browser's queues, and whether their cookie needs updating.
    queues: JoinedQueues,
    have_queues_changed: bool,
    /// The `sales` cookie: showtimes in which this browser had a place or an order. Few pages need it parsed.
    past_sales: String,
    /// The showtime in the `Referer` header. Used only to link back.
    referring_showtime: Option<ShowtimeId>,
    is_refresh_disabled: bool,
    takes_gzip: bool,
    /// The group and log index of the visitor's last write, for read-your-writes consistency.
    last_write: Option<(GroupId, u64)>,
    /// The flash message from the last successful form.
    confirmation: Option<Confirmation>,
    /// A payment whose outcome was not known.
    unknown_payment: Option<(OrderId, PaymentId)>,
    /// Channel access codes by showtime.
    codes: BTreeMap<ShowtimeId, String>,
    cookies: Vec<HeaderValue>,
    /// Whether to send `Clear-Site-Data`, which removes stored data such as offline tickets.
    pub(crate) clears_storage: bool,
}

/// A flash message, shown once on the page after a successful form.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Confirmation {
    Left,
    Released,
    Extended,
    Canceled,
    SessionExtended,
}

const CONFIRMATIONS: [(&str, Confirmation); 5] = [
    ("staying", Confirmation::SessionExtended),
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
            Confirmation::SessionExtended => Self::Staying,
        }
    }
}

/// Page layout settings that cannot be derived from the request.
#[derive(Debug, Default)]
pub(crate) struct FrameSettings {
    /// The name in the page header. Defaults to the seller.
    pub(crate) heading: Option<String>,
    pub(crate) refresh_secs: Option<u32>,
    pub(crate) notice: Option<Notice>,
}

impl FromRequestParts<Arc<AppState>> for Visit {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        let site = app.ctx.site();
        let began = Instant::now();
        let mut cookies = Vec::new();
        let mut session = Session::default();
        let caller = if parts.headers.contains_key(header::AUTHORIZATION) {
            Some(Caller::from_request_parts(parts, app).await?)
        } else {
            // CSRF check. It applies even without a cookie, so that another site cannot sign this browser in as someone
            // else (login CSRF).
            if !parts.method.is_safe() {
                require_same_origin(&site, &parts.headers)?;
            }
            session = Session::read(&parts.headers, &site);
            let own = session.own(app).await?;
            if let Some(own) = &own {
                cookies.extend(session::renew_cookie(app, own).await?);
            }
            let params = PathParams::from_request_parts(parts, app).await;
            let params = params.map_err(|error| Problem::malformed(error.body_text()))?;
            session.caller(app, &params, std::future::ready(Ok(own))).await?
        };
        let queues = JoinedQueues::read(&parts.headers, &site);
        // The list must last as long as the session that was just renewed.
        let have_queues_changed = !cookies.is_empty() && !queues.showtimes.is_empty();
        let query = parts.uri.query().unwrap_or_default();
        if let Some(language) = language::from_query(query) {
            cookies.push(session::set_cookie("lang", language.code(), language::COOKIE_TTL_SECS, &site)?);
        }
        let [seen, confirmation, unsure, passed_gate, joined, past_sales] = session::find_cookies(
            &parts.headers,
            ["seen", "said", "unsure", "passed", join_receipt::COOKIE, "sales"],
            &site,
        );
        if let Some(joined) = joined.filter(|_| caller.is_some()) {
            join_receipt::accept(app, joined).await;
        }
        let seen = seen.and_then(|text| {
            let (group, index) = text.split_once('.')?;
            Some((GroupId(group.parse().ok()?), index.parse().ok()?))
        });
        let confirmation = confirmation
            .and_then(|text| CONFIRMATIONS.iter().find(|(name, _)| *name == text))
            .map(|(_, confirmation)| *confirmation);
        let unsure = unsure.and_then(|text| {
            let (order, payment) = text.split_once('.')?;
            Some((order.parse().ok()?, payment.parse().ok()?))
        });
        Ok(Self {
            app: Arc::clone(app),
            caller,
            staff_caller: parts.extensions.get().copied(),
            passed_gate: passed_gate.map(str::to_owned),
            key: None,
            language: language::negotiate(query, &parts.headers, &site),
            is_from_elsewhere: parts.headers.get("sec-fetch-site").is_some_and(|site| site != "same-origin"),
            referer: parts.headers.get(header::REFERER).cloned(),
            path: language::without_settings(parts.uri.path(), query),
            frame: Box::default(),
            current_showtime: None,
            paid_showtime: None,
            saved_buyer: SavedBuyer::read(&parts.headers, &site),
            started_at: began,
            order_link: None,
            is_on_buyers_device: false,
            offer_code: None,
            session,
            queues,
            have_queues_changed,
            past_sales: past_sales.unwrap_or_default().to_owned(),
            referring_showtime: referring_showtime(&parts.headers),
            is_refresh_disabled: language::pairs(query).any(|(name, _)| name == "still"),
            takes_gzip: accepts_gzip(&parts.headers),
            last_write: seen,
            confirmation,
            unknown_payment: unsure,
            codes: session::read_code_cookies(&parts.headers, &site),
            cookies,
            clears_storage: false,
        })
    }
}

impl Visit {
    /// The visitor, if they are signed in to an account.
    pub(crate) fn signed_in(&self) -> Option<Caller> {
        self.caller.filter(|caller| caller.session().is_ok())
    }

    /// The log index that a replica of this group must have applied to answer this visitor.
    pub(crate) fn index_min(&self, group: GroupId) -> u64 {
        self.last_write.filter(|(of, _)| *of == group).map_or(0, |(_, index)| index)
    }

    /// Returns the visitor, or a 404 problem if they have no session.
    pub(crate) fn require_caller(&self) -> Result<Caller, Problem> {
        self.caller.ok_or_else(|| Problem::new(Code::NotFound, "not found: the visitor has no session"))
    }

    /// Resolves the visitor's identity for a showtime that cannot be derived from the path, such as that of an ended
    /// hold.
    pub(crate) async fn resolve_caller_for(&mut self, showtime: ShowtimeId) -> Result<(), Problem> {
        self.caller = self.caller_in(showtime).await?;
        Ok(())
    }

    /// The visitor's identity in a showtime, which a link from another device may have given them.
    pub(crate) async fn caller_in(&self, showtime: ShowtimeId) -> Result<Option<Caller>, Problem> {
        Ok(self.session.caller_in(&self.app, showtime).await?.or(self.caller))
    }

    /// The showtimes for which this browser has used a link from another device or from an offer.
    pub(crate) fn shared_sales(&self) -> Vec<ShowtimeId> {
        self.session.place_showtimes().collect()
    }

    fn past_sales(&self) -> impl Iterator<Item = ShowtimeId> {
        self.past_sales.split('.').take(PAST_SALES_MAX).filter_map(|id| id.parse().ok())
    }

    /// Whether the cookies suggest that the visitor has something in this showtime. Lists of showtimes read the
    /// visitor's state only then.
    pub(crate) fn knows_sale(&self, showtime: ShowtimeId) -> bool {
        self.queues.showtimes.contains(&showtime)
            || self.session.place_showtimes().chain(self.past_sales()).any(|id| id == showtime)
    }

    /// Makes [`Self::knows_sale`] true from now on.
    pub(crate) fn remember_sale(&mut self, showtime: ShowtimeId) {
        if self.past_sales().any(|id| id == showtime) {
            return;
        }
        let all = std::iter::once(showtime).chain(self.past_sales()).take(PAST_SALES_MAX);
        self.past_sales = all.map(|id| id.to_string()).collect::<Vec<_>>().join(".");
        // Ids are always valid in a cookie.
        self.cookies.extend(session::set_cookie("sales", &self.past_sales, PAST_SALES_TTL_SECS, &self.app.ctx.site()));
    }

    /// Adds this showtime to the queue banner on other pages, or removes it.
    pub(crate) fn track_queue(&mut self, showtime: ShowtimeId, is_in: bool) {
        let tracked = &mut self.queues.showtimes;
        if tracked.contains(&showtime) != is_in {
            tracked.retain(|other| *other != showtime);
            tracked.splice(..0, is_in.then_some(showtime));
            self.have_queues_changed = true;
            if !is_in {
                // The turn may have ended in a purchase on another device.
                self.remember_sale(showtime);
            }
        }
    }

    /// Gives the banner back the queues for which it had no room. `all` are all of the visitor's queues.
    pub(crate) fn track_all_queues(&mut self, all: &[ShowtimeId]) {
        if self.queues.has_more {
            let untracked: Vec<_> = all.iter().filter(|id| !self.queues.showtimes.contains(id)).copied().collect();
            self.queues.has_more = untracked.len() > QUEUES_MAX;
            self.have_queues_changed = true;
            untracked.into_iter().take(QUEUES_MAX).for_each(|id| self.track_queue(id, true));
        }
    }

    /// The payment of this order whose outcome was not known.
    pub(crate) fn unknown_payment_for(&self, order: OrderId) -> Option<PaymentId> {
        self.unknown_payment.filter(|(of, _)| *of == order).map(|(_, payment)| payment)
    }

    /// Records in a cookie that a payment's outcome is unknown, so that every gateway sees this until the order ends.
    pub(crate) fn record_unknown_payment(&mut self, order: OrderId, payment: PaymentId) -> Result<(), Problem> {
        let value = format!("{order}.{payment}");
        self.cookies.push(session::set_cookie("unsure", &value, UNKNOWN_PAYMENT_TTL_SECS, &self.app.ctx.site())?);
        Ok(())
    }

    /// Seconds until an unavailable page should reload.
    pub(crate) fn retry_secs(&self) -> u32 {
        RETRY_SECS + self.app.retry_after.next_secs()
    }

    /// This browser's channel access code for the showtime.
    pub(crate) fn code_for(&self, showtime: ShowtimeId) -> Option<&String> {
        self.codes.get(&showtime)
    }

    /// The showtime to return to after a form about this hold.
    pub(crate) async fn showtime_of(&self, hold: HoldId) -> Result<ShowtimeId, Problem> {
        let gone = || Problem::new(Code::HoldGone, "the hold has ended");
        let showtime = with_retry(|| self.app.checkout.showtime_of_hold(hold)).await?;
        showtime.or(self.referring_showtime.filter(|showtime| showtime.group() == hold.group())).ok_or_else(gone)
    }

    /// Adds a cookie to the response.
    pub(crate) fn add_cookie(&mut self, cookie: HeaderValue) {
        self.cookies.push(cookie);
    }

    /// Renders a page.
    pub(crate) fn render(
        self,
        status: StatusCode,
        view: impl PageView,
        settings: FrameSettings,
    ) -> BoxFuture<'static, Result<Response, Problem>> {
        self.render_boxed(status, Box::new(view), settings)
    }

    /// Not generic, so that it is compiled once for all pages.
    pub(crate) fn render_boxed(
        mut self,
        status: StatusCode,
        view: Box<dyn PageView>,
        settings: FrameSettings,
    ) -> BoxFuture<'static, Result<Response, Problem>> {
        Box::pin(async move {
            let key = self.key.take().unwrap_or_else(|| hex(&self.app.ctx.ids.draw().to_be_bytes()));
            let site = self.app.ctx.site();
            if self.confirmation.is_some() {
                // A flash message is shown only once.
                self.cookies.push(session::set_cookie("said", "", 0, &site)?);
            }
            if view.has_queue_banner() && self.staff_caller.is_none() {
                self.load_queue_banner().await?;
            }
            if let Some(caller) = self.staff_caller.filter(|caller| caller.session().is_ok()) {
                self.frame.member = Some(staff_member_view(&self.app, caller).await);
            }
            if let Some(caller) = self.staff_caller {
                self.frame.performance = Box::pin(load_performance_nav(&self.app, caller, &self.path)).await;
                self.frame.tour_nav = Box::pin(load_tour_nav(&self.app, caller, &self.path)).await;
            }
            let status = if self.has_conflicts() { StatusCode::PRECONDITION_FAILED } else { status };
            let has_fixed_query = self.path.split_once('?').is_none_or(|(_, query)| query == "pay=1");
            let mut frame = *self.frame;
            frame.language = self.language;
            frame.path = self.path;
            frame.key = key;
            if self.staff_caller.is_some() {
                // The back office has the product's colours.
                frame.brand = Default::default();
            } else if frame.brand.name.is_none() && frame.room.is_none() {
                frame.brand = self.app.catalogue.get_site_brand().await;
            }
            frame.organisation_name = settings.heading.or_else(|| frame.brand.name.clone());
            frame.renew_after = settings.refresh_secs;
            frame.notice = settings.notice.or(self.confirmation.map(Notice::from));
            frame.still = self.is_refresh_disabled;
            frame.is_refused = status == StatusCode::UNPROCESSABLE_ENTITY;
            let may_compress = match view.compression() {
                Compression::Never => false,
                Compression::UnlessReflecting => status == StatusCode::OK && has_fixed_query,
                Compression::Always => true,
            };
            let rendered = if view.is_slow_to_render() {
                self.app.ctx.file_pool.run(move || render_page(&*view, &frame).map(PageBody::Private)).await?
            } else {
                self.app.pages.render(view, frame)
            };
            let (body, takes_gzip) = match rendered.map_err(Problem::internal)? {
                PageBody::Public(body) => (body, self.takes_gzip),
                PageBody::Private(text) => (SharedBody::new(text), self.takes_gzip && may_compress),
            };
            let gzip = body.gzip_for(takes_gzip, &self.app.ctx.blocking_pool).await?;
            let is_gzip = gzip.is_some();
            let mut response = html(status, gzip.unwrap_or_else(|| body.plain().clone()), site.is_https());

            if is_gzip {
                response.headers_mut().insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            }
            if status == StatusCode::UNPROCESSABLE_ENTITY {
                // Lets the back button show the rejected form again without a resubmission prompt.
                response
                    .headers_mut()
                    .insert(header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE_REVALIDATED));
            }
            if status == StatusCode::SERVICE_UNAVAILABLE {
                let retry_after =
                    settings.refresh_secs.unwrap_or_else(|| RETRY_SECS + self.app.retry_after.next_secs());
                response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(retry_after));
            }
            Ok(with_cookies(response, self.cookies, self.clears_storage))
        })
    }

    /// Renders only the queue status banner.
    pub(crate) async fn render_banner(mut self) -> Result<Response, Problem> {
        self.load_queue_banner().await?;
        let key = hex(&self.app.ctx.ids.draw().to_be_bytes());
        let frame = Frame { language: self.language, path: self.path, key, ..*self.frame };
        let banner = vestibule_web::render_queue_banner(&frame).map_err(Problem::internal)?;
        Ok(with_cookies(
            html(StatusCode::OK, banner, self.app.ctx.site().is_https()),
            self.cookies,
            self.clears_storage,
        ))
    }

    /// Loads the queue banner, and removes finished queues from the cookie.
    async fn load_queue_banner(&mut self) -> Result<(), Problem> {
        let others: Vec<_> =
            self.queues.showtimes.iter().copied().filter(|id| Some(*id) != self.current_showtime).collect();
        let turns = load_queue_statuses(&self.app, &self.session, &others, self.last_write).await;
        for (id, turn) in others.into_iter().zip(&turns) {
            self.track_queue(id, !matches!(turn, None | Some(Turn::Missed { .. })));
        }
        // An order's own page needs no reminder of it.
        let is_this_page = |turn: &Turn| match turn {
            Turn::Unpaid { order, .. } => self.path.starts_with(&order.href),
            Turn::Unknown { showtime } => self
                .paid_showtime
                .is_some_and(|paid| showtime.parse::<ShowtimeId>().is_ok_and(|id| paid.is_same_sale(id))),
            _ => false,
        };
        let mut turns: Vec<_> = turns.into_iter().flatten().filter(|turn| !is_this_page(turn)).collect();
        turns.sort_by_key(|turn| !matches!(turn, Turn::Called { .. }));
        self.frame.turns = Some(turns);
        self.queues.truncate();
        self.frame.has_more_queues = self.queues.has_more;
        if self.have_queues_changed {
            self.cookies.push(self.queues.cookie(&self.app.ctx.site())?);
        }
        Ok(())
    }

    /// Redirects to the page that follows a form. `change` is the group and log index of the form's change.
    pub(crate) fn redirect(
        mut self,
        path: &str,
        change: Option<(GroupId, u64)>,
        confirmation: Option<Confirmation>,
    ) -> Result<Response, Problem> {
        if let Some((name, _)) = CONFIRMATIONS.iter().find(|(_, other)| confirmation == Some(*other)) {
            self.cookies.push(session::set_cookie("said", name, CONFIRMATION_SECS, &self.app.ctx.site())?);
        }
        if let Some((group, index)) = change {
            self.cookies.push(session::seen_cookie(group, index, &self.app.ctx.site())?);
        }
        let location = HeaderValue::from_bytes(path.as_bytes()).map_err(Problem::internal)?;
        let headers =
            [(header::LOCATION, location), (header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE))];
        Ok(with_cookies((StatusCode::SEE_OTHER, headers).into_response(), self.cookies, self.clears_storage))
    }
}

/// The signed-in staff member as shown on back office pages. The name is omitted if the directory is unavailable.
async fn staff_member_view(app: &AppState, caller: Caller) -> CurrentMember {
    let mut colleague = CurrentMember { scopes: caller.scopes.names(), ..CurrentMember::default() };
    if let Ok((Actor::Person(_, name), Some(rank))) = app.organisations.audit_actor(caller).await {
        colleague.who = Some(MemberIdentity { name, role: rank.as_str() });
    }
    colleague
}

fn referring_showtime(headers: &HeaderMap) -> Option<ShowtimeId> {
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

/// The message at the top of the page after a refused form.
pub(crate) fn error_notice(problem: &Problem) -> Option<Notice> {
    Some(Notice::from(error_view(problem)))
}
