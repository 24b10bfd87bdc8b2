//! Names from earlier releases, kept so that existing programs still compile.

#![allow(deprecated)]

mod run;
mod view;

pub(crate) use run::without_deprecated_values;

use crate::views::{
    About, AreaPlaces, AuditEntryRow, BlockedSeatsDetails, ClusterDetails, Comparison, ConsoleDetails, CurrentMember,
    DedicatedGroupView, DrawDetails, EnabledChannels, EntryRequirements, FormState, Forms, GuestListDetails,
    GuestMarks, HeldSeats, Moment, OrderDetails, OrderFinances, OrderListDetails, OrderNoteView, OrderSelection,
    OrganiserDetails, PageDetails, PayDetails, PlannerDetails, QueuePageDetails, ReportDetails, RevenueTables,
    SavedField, SeatDetails, SeatQuestion, SeatsUndo, SessionDetails, ShowtimeListRow, ShowtimeStatsView,
    StatisticsDetails, TermsDetails, TicketDetails,
};
use crate::{Frame, RenderError, render_queue_banner};
use serde::Serialize;
use std::collections::BTreeMap;
use view::{View, render_page};

pub(crate) mod root {
    pub use super::view::{View, render, render_page};
    pub use super::{render_turns, render_with};
    pub use crate::render_email as render_letter;
}

pub(crate) mod views {
    pub use super::view::{RoomsPage, View};
    pub use super::{Details, OfficeDetails};
    pub use crate::views::{
        AdmissionChart as LetIn, AuditEntryRow as DeedRow, BlockRow as KeptBack, BlockedSeatsPage as KeptSeats,
        ChosenVenue as TakenHouse, ClusterIssue as Trouble, CurrentMember as Colleague, DedicatedGroupView as Rush,
        DeliveryAttemptRow as TryRow, EmailTicketView as LetterTicket, EmailView as LetterView,
        EnabledChannels as Relayed, EntryRequirements as Asks, FormField as Typed, IdentityPage as PeoplePage,
        NodeAction as NodeOrder, NodeStatsView as NodeFigures, NotificationsPage as PostPage,
        OrderFinances as OrderBooks, OrderHistoryEntry as Happened, OrderHistoryEvent as Fact, OrderNoteView as Noted,
        OrderSelection as Ticks, OrderStatusView as Standing, OrganisationRow as HouseRow,
        OrganiserOrder as HouseOrder, PaymentOptions as Ways, PlannerFieldError as Wrong, QueueAction as LineOrder,
        QueuePage as StandInLine, QueuePageDetails as LineDetails, QueueStatsView as LineFigures,
        QueueViewState as Stand, RefundView as MoneyBack, RefusalInfo as Fault, RevenueRow as BookLine,
        RevenueTables as Books, SaleStatsView as Figures, SalesChart as Course, ShowtimeListPage as Evenings,
        ShowtimeListRow as Evening, ShowtimeStatsView as ShowFigures, VenueAccess as Way, VenuePart as HousePart,
        VenuePlanView as HousePlan, VenueStep as HouseStep,
    };
}

/// Like [`render_page`], but takes the legacy [`Details`].
#[deprecated(note = "use `Page::render`")]
pub fn render_with(view: &View, frame: &Frame, details: &Details) -> Result<String, RenderError> {
    render_page(view, frame, &page_details(details.clone()))
}

/// Like [`render_queue_banner`], but takes the legacy [`Details`].
#[deprecated(note = "use `render_queue_banner`")]
pub fn render_turns(frame: &Frame, details: &Details) -> Result<String, RenderError> {
    render_queue_banner(frame, &page_details(details.clone()))
}

/// The predecessor of [`PageDetails`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Details {
    /// Event and seller information.
    pub about: About,
    /// For the ticket pages.
    pub ticket: TicketDetails,
    /// For the queue page.
    pub line: QueuePageDetails,
    /// For the draw page.
    pub draw: DrawDetails,
    /// For the seat selection page.
    pub seats: SeatDetails,
    /// For the payment pages.
    pub pay: PayDetails,
    /// For the organiser pages.
    pub office: OfficeDetails,
    /// For the cluster status page.
    pub cluster: ClusterDetails,
    /// The enabled notification channels.
    pub relayed: EnabledChannels,
    /// The member viewing an organiser page. If `None`, the page offers all actions.
    pub colleague: Option<CurrentMember>,
    /// Organiser's order page: the order's audit log entries.
    pub deeds: Vec<AuditEntryRow>,
    /// Queue and seats: the entry requirements for a visitor who has not joined yet.
    pub asks: Option<EntryRequirements>,
    /// Seats: the id of the queue ticket whose session can be extended.
    pub session: Option<String>,
    /// Seats: the length of the extended session, counted from the request.
    pub session_seconds: u64,
    /// The ids of the page's showtimes that have only wheelchair spaces and companion seats left.
    pub only_accessible: Vec<String>,

    /// Forms: the displayed state, encoded by the gateway. Forms send it back unchanged.
    pub seen: String,
    /// Fields that another user has changed since the page was loaded.
    pub theirs: Option<Vec<SavedField>>,

    /// Console: the unsaved input of the two admission limit fields.
    pub pace: Option<[String; 2]>,
    /// The id of the showtime that has replaced this one.
    pub successor: Option<String>,
    /// Guest list: the ids of the showtimes that this one replaced. Their tickets are valid for this showtime.
    pub earlier: Vec<String>,
    /// Sale settings: whether the per-buyer limit also applies per email address.
    pub by_address: bool,
    /// Report: revenue and refunds.
    pub books: Option<RevenueTables>,

    /// Blocked seats: the blocks that were just released, for undo.
    pub undo: Vec<SeatsUndo>,
    /// Blocked seats: identifies blocks whose seats were sold for a showtime that this one replaced. Maps the block's
    /// first seat to that showtime's id.
    pub sold_in: BTreeMap<String, String>,
    /// Blocked seats: submitted seats that are already blocked for another reason.
    pub overlaps: Vec<SeatsUndo>,
    /// The standing areas.
    pub areas: Vec<AreaPlaces>,
    /// Whether a standing area was just changed.
    pub is_sized: bool,
    /// A rejected area form: the area's name and the two submitted values.
    pub wrong_area: Option<[String; 3]>,
    /// Whether the area form was rejected because of a concurrent edit.
    pub is_area_theirs: bool,

    /// Venue: the form field for standing capacity.
    pub standing: String,
    /// Venue: the questions to answer before a file is imported.
    pub questions: Vec<SeatQuestion>,
    /// Venue: the uploaded file, encoded by the gateway. The form sends it back unchanged.
    pub carried: String,

    /// Review: whether the planned opening has passed, so that the sale would open at once.
    pub opens_late: bool,
    /// Whether the first buyers get their positions by a draw.
    pub has_lots: bool,
    /// Overlapping showtimes at the venue. The organiser chooses which still take place.
    pub others: Vec<ShowtimeListRow>,
    /// The ids of overlapping showtimes that use another seating plan and cannot be replaced.
    pub other_plans: Vec<String>,
    /// For a copied showtime: whether it inherits the original's blocked seats.
    pub copy_keeps: Option<bool>,
    /// The organiser's choice for each overlapping showtime, keyed by showtime id: `replace` or `beside` (keep both).
    pub answers: BTreeMap<String, String>,
}

/// The predecessor of [`OrganiserDetails`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OfficeDetails {
    /// Sign-in: this site's URL, for the command that creates a sign-in link.
    pub site: String,
    /// The statistics of one showtime, shown instead of the showtime list.
    pub figures: Option<ShowtimeStatsView>,
    /// Statistics: the ids of the event's showtimes, for comparison.
    pub dates: Vec<String>,
    /// The statistics of several showtimes, shown instead of the showtime list.
    pub comparison: Option<Comparison>,
    /// Guest list: extra data for each row.
    pub guests: Vec<GuestMarks>,
    /// Guest list: seats blocked for a named person or group.
    pub held: Vec<HeldSeats>,
    /// Orders: the selected orders.
    pub ticks: OrderSelection,
    /// One order: the changes made by organisers.
    pub notes: Vec<OrderNoteView>,
    /// One order: the mail server's response, if the last email bounced.
    pub bounce: Option<String>,
    /// One order: whether its tickets were just sent again.
    pub is_resent: bool,
    /// One order: whether a refund was skipped because of an earlier one.
    pub is_refunded_before: bool,
    /// Blocked seats: the channel of the displayed access code.
    pub code_for: String,
    /// Blocked seats: whether an access code was requested without a name.
    pub lacks_name: bool,
    /// Sale settings: the number of the event's other upcoming showtimes.
    pub other_dates: u64,
    /// Sale settings: whether the limits also apply to the event's other showtimes.
    pub is_for_all_dates: bool,
    /// Sale settings: the showtimes whose limits could not be changed.
    pub failed_dates: Vec<Moment>,
    /// Sale settings: the bank transfer form, and whether the organisation has a bank account.
    pub transfers: Option<(Forms, bool)>,
    /// Sale settings: whether the sale has a dedicated Raft group.
    pub rush: Option<DedicatedGroupView>,
    /// Sale settings: whether the sale just moved to a dedicated group.
    pub has_moved: bool,
    /// New sale wizard: whether the sale should get a dedicated group.
    pub expects_rush: bool,
    /// Console: the provider's limit on payments per minute.
    pub payments_max: Option<u32>,
    /// One order: its transactions and balances.
    pub books: Option<OrderFinances>,
}

fn page_details(old: Details) -> PageDetails {
    PageDetails {
        tour: None,
        tour_nav: None,
        remaining_turn: None,
        pass_terms: None,
        readiness: None,
        run: Default::default(),
        is_sandbox_exposed: false,
        member_keys: Vec::new(),
        refund_warnings: Vec::new(),
        about: old.about,
        brand: Default::default(),
        is_branding_page: false,
        ticket: old.ticket,
        queue: old.line,
        waitlist: Default::default(),
        suspended_keys: Vec::new(),
        room_exit: None,
        draw: old.draw,
        seats: old.seats,
        pay: old.pay,
        room: None,
        rooms: None,
        cluster: old.cluster,
        channels: old.relayed,
        member: old.colleague,
        performance: None,
        entry_requirements: old.asks,
        only_accessible: old.only_accessible,
        areas: old.areas,
        site_url: old.office.site,
        session: SessionDetails { round: None, ticket: old.session, extension_seconds: old.session_seconds },
        form: FormState { version: old.seen, conflicts: old.theirs, ..FormState::default() },
        jobs: Vec::new(),
        pager: None,
        organiser: OrganiserDetails {
            console: ConsoleDetails {
                tour_dates: None,
                ballot: None,
                is_beacon_rejected: false,
                is_picture_lost: false,
                admission_input: old.pace,
                successor: old.successor,
                payments_max: old.office.payments_max,
                are_turn_messages_late: false,
                is_message_rejected: false,
            },
            counter: None,
            exchange_cash_before: 0,
            refund_transfers: None,
            erasure: Default::default(),
            plan_correction: Default::default(),
            scanner: Default::default(),
            terms: TermsDetails {
                has_email_limit: old.by_address,
                other_dates: old.office.other_dates,
                is_for_all_dates: old.office.is_for_all_dates,
                failed_dates: old.office.failed_dates,
                transfers: old.office.transfers,
                returns: None,
                dedicated_group: old.office.rush,
                has_moved: old.office.has_moved,
            },
            blocked_seats: BlockedSeatsDetails {
                undo: old.undo,
                sold_in: old.sold_in,
                overlaps: old.overlaps,
                code_channel: old.office.code_for,
                lacks_name: old.office.lacks_name,
                wants_code: old.office.lacks_name,
                is_area_resized: old.is_sized,
                rejected_area: old.wrong_area,
                has_area_conflict: old.is_area_theirs,
            },
            order_list: OrderListDetails { selection: old.office.ticks, summary: Default::default() },
            order: OrderDetails {
                places: Vec::new(),
                price_groups: Vec::new(),
                seller: Vec::new(),
                corrections: Default::default(),
                audit_entries: old.deeds,
                can_exchange: false,
                consent: None,
                can_void: false,
                has_ticket_link: false,
                notes: old.office.notes,
                sale: Default::default(),
                bounce: old.office.bounce,
                is_resent: old.office.is_resent,
                is_refunded_before: old.office.is_refunded_before,
                finances: old.office.books,
                payer_ibans: Vec::new(),
                payee: Vec::new(),
                is_over_email_limit: false,
            },
            guest_list: GuestListDetails {
                marks: old.office.guests,
                sent: Vec::new(),
                ticket_types: Vec::new(),
                blocks: old.office.held,
                replaced_showtimes: old.earlier,
            },
            audit_log: Default::default(),
            message_recipients: Vec::new(),
            check_in: Default::default(),
            report: ReportDetails { revenue: old.books, ..ReportDetails::default() },
            finance: Default::default(),
            cash_up: None,
            statement: Default::default(),
            statistics: StatisticsDetails {
                showtime: old.office.figures,
                dates: old.office.dates,
                comparison: old.office.comparison,
                ..StatisticsDetails::default()
            },
            planner: PlannerDetails {
                standing_capacity: old.standing,
                questions: old.questions,
                encoded_file: old.carried,
                wants_dedicated_group: old.office.expects_rush,
                opens_late: old.opens_late,
                has_draw: old.has_lots,
                overlaps: old.others,
                other_plans: old.other_plans,
                overlap_answers: old.answers,
                inherits_blocks: old.copy_keeps,
                ..PlannerDetails::default()
            },
            change: Default::default(),
            settings: None,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Language, samples};

    fn released_details(new: PageDetails) -> Details {
        Details {
            about: new.about,
            ticket: new.ticket,
            line: new.queue,
            draw: new.draw,
            seats: new.seats,
            pay: new.pay,
            cluster: new.cluster,
            relayed: new.channels,
            colleague: new.member,
            deeds: new.organiser.order.audit_entries,
            asks: new.entry_requirements,
            session: new.session.ticket,
            session_seconds: new.session.extension_seconds,
            only_accessible: new.only_accessible,
            seen: new.form.version,
            theirs: new.form.conflicts,
            pace: new.organiser.console.admission_input,
            successor: new.organiser.console.successor,
            earlier: new.organiser.guest_list.replaced_showtimes,
            by_address: new.organiser.terms.has_email_limit,
            books: new.organiser.report.revenue,
            undo: new.organiser.blocked_seats.undo,
            sold_in: new.organiser.blocked_seats.sold_in,
            overlaps: new.organiser.blocked_seats.overlaps,
            areas: new.areas,
            is_sized: new.organiser.blocked_seats.is_area_resized,
            wrong_area: new.organiser.blocked_seats.rejected_area,
            is_area_theirs: new.organiser.blocked_seats.has_area_conflict,
            standing: new.organiser.planner.standing_capacity,
            questions: new.organiser.planner.questions,
            carried: new.organiser.planner.encoded_file,
            opens_late: new.organiser.planner.opens_late,
            has_lots: new.organiser.planner.has_draw,
            others: new.organiser.planner.overlaps,
            other_plans: new.organiser.planner.other_plans,
            copy_keeps: new.organiser.planner.inherits_blocks,
            answers: new.organiser.planner.overlap_answers,
            office: OfficeDetails {
                site: new.site_url,
                figures: new.organiser.statistics.showtime,
                dates: new.organiser.statistics.dates,
                comparison: new.organiser.statistics.comparison,
                guests: new.organiser.guest_list.marks,
                held: new.organiser.guest_list.blocks,
                ticks: new.organiser.order_list.selection,
                notes: new.organiser.order.notes,
                bounce: new.organiser.order.bounce,
                is_resent: new.organiser.order.is_resent,
                is_refunded_before: new.organiser.order.is_refunded_before,
                code_for: new.organiser.blocked_seats.code_channel,
                lacks_name: new.organiser.blocked_seats.lacks_name,
                other_dates: new.organiser.terms.other_dates,
                is_for_all_dates: new.organiser.terms.is_for_all_dates,
                failed_dates: new.organiser.terms.failed_dates,
                transfers: new.organiser.terms.transfers,
                rush: new.organiser.terms.dedicated_group,
                has_moved: new.organiser.terms.has_moved,
                expects_rush: new.organiser.planner.wants_dedicated_group,
                payments_max: new.organiser.console.payments_max,
                books: new.organiser.order.finances,
            },
        }
    }

    #[test]
    fn released_details_render_the_same_html() {
        for samples::Sample { name, page, frame, mut details } in view::tests::released_samples(Language::English) {
            let view = view::tests::released_view(page, &mut details);
            // The released struct has no fields for these.
            details.brand = Default::default();
            details.is_branding_page = Default::default();
            details.waitlist = Default::default();
            details.run = Default::default();
            details.suspended_keys.clear();
            details.organiser.counter = None;
            details.organiser.message_recipients.clear();
            details.organiser.order.can_exchange = false;
            details.organiser.order.can_void = false;
            details.organiser.cash_up = Default::default();
            details.organiser.order.sale = Default::default();
            details.organiser.report.breakdown = Default::default();
            details.organiser.guest_list.ticket_types = Default::default();
            details.organiser.planner.venue_dates.clear();
            details.jobs.clear();
            details.pager = None;
            details.tour = None;
            details.tour_nav = None;
            details.session.round = None;
            details.remaining_turn = None;
            details.pass_terms = None;
            details.readiness = None;
            details.organiser.console.ballot = None;
            details.organiser.console.is_beacon_rejected = false;
            details.organiser.console.is_picture_lost = false;
            details.organiser.console.tour_dates = None;
            details.organiser.planner.has_rounds = false;
            details.organiser.planner.asks_picture = false;
            details.organiser.planner.picture_error = None;
            details.organiser.planner.type_limits = None;
            details.organiser.planner.joinable_tour = None;
            details.organiser.planner.adds_tour_date = false;
            details.organiser.console.are_turn_messages_late = false;
            details.organiser.console.is_message_rejected = false;
            details.form.list_error = None;
            details.form.imported_count = None;
            details.organiser.order.consent = None;
            details.organiser.erasure = Default::default();
            details.organiser.plan_correction = Default::default();
            details.is_sandbox_exposed = false;
            details.member_keys = Default::default();
            details.refund_warnings = Default::default();
            details.organiser.refund_transfers = None;
            details.organiser.order.has_ticket_link = false;
            details.organiser.planner.ticket_types.clear();
            details.performance = Default::default();
            details.organiser.change = Default::default();
            details.organiser.settings = Default::default();
            details.organiser.planner.inherited = None;
            details.organiser.planner.replacements.clear();
            details.organiser.planner.labels = Default::default();
            details.organiser.planner.has_bank_account = Default::default();
            details.room = Default::default();
            details.rooms = Default::default();
            details.room_exit = Default::default();
            details.organiser.check_in = Default::default();
            details.organiser.audit_log = Default::default();
            details.organiser.report.outstanding = Default::default();
            details.organiser.finance = Default::default();
            details.organiser.statement = Default::default();
            details.organiser.order.payer_ibans = Default::default();
            details.organiser.order.corrections = Default::default();
            details.organiser.order.is_over_email_limit = Default::default();
            details.organiser.order.payee = Default::default();
            details.organiser.order_list.summary = Default::default();
            details.organiser.terms.returns = Default::default();
            details.organiser.guest_list.sent = Default::default();
            let old = released_details(details.clone());
            assert_eq!(page_details(old.clone()), details, "{name}");
            let page = render_page(&view, &frame, &details).expect("a page");
            assert_eq!(render_with(&view, &frame, &old).expect("a page"), page, "{name}");
            let banner = render_queue_banner(&frame, &details).expect("a banner");
            assert_eq!(render_turns(&frame, &old).expect("a banner"), banner, "{name}");
        }
    }
}
