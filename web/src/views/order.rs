//! The checkout, order and ticket pages.

use super::{
    Awaited, BuyerStatus, Compression, FormField, Hold, HoldItem, Moment, Money, OrderReceiptsView, OwnExclusion,
    PageView, PassRow, PassTermsView, PaymentOptions, PricedItems, ReceivedCard, RemainingTurn, SaleSchedule, SeatName,
    ShortLink, Show, TicketChoices, VenueAccess, WaitlistOffer,
};
use serde::Serialize;

/// The checkout page for a hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Checkout {
    pub show: Show,
    pub hold: Hold,
    /// The form for `POST /holds/{hold}/order`.
    pub pay: Pay,
    /// The URL of the seat selection page.
    pub seats_href: String,
    /// The available payment methods. If `None`, only the test cards are offered.
    pub payment_options: Option<PaymentOptions>,
    /// The lines to show instead of the plain items.
    pub priced: Option<PricedItems>,
    /// Whether tickets can be returned: `never`, `always`, or only while somebody is on the `waitlist`. `None` if unknown.
    pub returns: Option<&'static str>,
    /// The deadline for returns, if the organiser allows them.
    pub returns_until: Option<Moment>,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
    /// When the hold ends, in milliseconds since 1970. The form sends it back.
    pub until: u64,
    /// The checkout's fields for ticket types and a promo code.
    pub choices: Option<TicketChoices>,
    /// The offer that the checkout is for.
    pub offer: Option<WaitlistOffer>,
    /// The code of the offer's link, if the checkout was opened through it. The form sends it back.
    pub link_code: Option<String>,
    pub schedule: Option<SaleSchedule>,
    /// A fingerprint of the hold's places. The form sends it back.
    pub seen: String,
}

impl PageView for Checkout {
    fn template(&self) -> &'static str {
        "checkout.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::UnlessReflecting
    }
}

/// An order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Order {
    pub order: String,
    pub show: Show,
    pub state: OrderState,
    /// Its seats and places.
    pub items: Vec<OrderLine>,
    /// The price of the whole order, including all fees.
    pub total: Money,
    /// Refunds that `state` does not already describe.
    pub back: Vec<RefundView>,
    /// The email address for the tickets.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The available payment methods. If `None`, only the test cards are offered.
    pub payment_options: Option<PaymentOptions>,
    /// The lines to show instead of the plain items.
    pub priced: Option<PricedItems>,
    /// Whether tickets can be returned: `never`, `always`, or only while somebody is on the `waitlist`. `None` if unknown.
    pub returns: Option<&'static str>,
    /// The deadline for returns, if the organiser allows them.
    pub returns_until: Option<Moment>,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
    /// The payment in progress, shown instead of the payment form.
    pub awaited: Option<Awaited>,
    /// Whether money may still arrive for an order that has ended.
    pub may_arrive: bool,
    /// Why a payment resulted in no tickets: `late`, `canceled` or `barred`.
    pub unbought: Option<&'static str>,
    /// Where the buyer can object to a barred payment. Otherwise empty.
    pub objection_contact: String,
    /// The refund status, if it needs explaining: `pending`, `failed` or `by_hand`.
    pub repayment: Option<&'static str>,
    /// The form that corrects the email address of an unpaid order.
    pub email_form: OrderEmailForm,
    /// The order's receipts, if it has or will get any.
    pub receipts: Option<Box<OrderReceiptsView>>,
    pub link: Option<ShortLink>,
    /// Whether the page was opened through the short link. If so, the page cannot replace the link.
    pub by_link: bool,
    /// Whether this browser belongs to the order's buyer. Only then does the short link show the payment form.
    pub is_on_buyers_device: bool,
    /// Whether the link was replaced just now.
    pub renewed: bool,
    /// The human-readable order number.
    pub number: String,
    /// Whether prices and the buyer's name are left out.
    pub gift: bool,
    /// When the doors open.
    pub doors_at: Option<Moment>,
    /// How many more seconds the browser should cache the page for offline use.
    pub keep_seconds: u64,
    /// The path of the page with the visitor's tickets, below which the forms are. `None` if the visitor may not use them.
    pub base: Option<String>,
    /// The tickets. On the order page there is one row for each pass.
    pub rows: Vec<PassRow>,
    /// The form that just succeeded.
    pub done: Option<&'static str>,
    pub directions: VenueAccess,
    /// The buyer's turn, if it goes on for another date.
    pub remaining_turn: Option<RemainingTurn>,
    /// Set while the buyer is excluded from the order's tour.
    pub exclusion: Option<OwnExclusion>,
}

impl PageView for Order {
    fn template(&self) -> &'static str {
        "order.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::UnlessReflecting
    }
}

/// All orders of this visitor.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct MyTickets {
    /// The orders, starting with the next showtime.
    pub orders: Vec<OrderCard>,
    /// Showtimes for which the visitor is queuing or has an unpaid hold.
    pub places: Vec<QueueCard>,
    /// How many more seconds the browser should cache the page for offline use.
    pub keep_seconds: u64,
    pub wrong_code: Option<RejectedCode>,
    /// For the list of all tickets: those that others have sent to the visitor.
    pub received: Vec<ReceivedCard>,
}

impl PageView for MyTickets {
    fn template(&self) -> &'static str {
        "tickets.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// The page that opens a queue ticket or order on another device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlacePage {
    pub show: Show,
    /// The token from the URL, for the form `POST /place/{token}`.
    pub token: String,
    /// Where the owner of the link stands.
    pub status: Option<BuyerStatus>,
    /// When the link expires.
    pub ends_at: Option<Moment>,
    /// The order that the link opens. `None` if the link opens a queue ticket.
    pub order: Option<String>,
}

impl PageView for PlacePage {
    fn template(&self) -> &'static str {
        "device-transfer.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// The fields of a payment form.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Pay {
    pub name: FormField,
    /// The email address for the tickets.
    pub email: FormField,
    pub card: FormField,
    /// The test cards of the sandbox, which moves no money.
    pub cards: Vec<TestCard>,
    /// A suggested correction of the email address.
    pub meant: Option<String>,
    /// Whether the address is valid as entered, so that the buyer may decline the correction.
    pub may_insist: bool,
    /// Whether the buyer has ticked the marketing consent on an earlier visit to the checkout.
    pub is_consent_ticked: bool,
}

/// A test card of the sandbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TestCard {
    /// The card token that the form sends.
    pub token: String,
    /// Whether the card is accepted rather than declined.
    pub pays: bool,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundView {
    pub amount: Money,
    /// Whether the refund has completed.
    pub done: bool,
}

/// The state of an order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum OrderState {
    /// The order is awaiting payment.
    ToPay {
        /// The form for `POST /orders/{order}/pay`. It does not ask for the e-mail address again.
        pay: Pay,
        /// The seconds left to pay.
        left: u64,
    },
    /// The order is paid, and may be partially refunded.
    Paid {
        /// One pass per seat or standing place.
        passes: Vec<Pass>,
    },
    /// The order was cancelled. Any payment is refunded.
    Canceled,
    /// The order was not paid in time.
    #[default]
    Expired,
    /// The order has been or will be refunded.
    Refunded(RefundView),
}

/// See [`HoldItem`].
pub type OrderLine = HoldItem;

/// A pass, which admits one person. Pages call it a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Pass {
    /// The code scanned at the door.
    pub code: String,
    /// The seat, or `None` for a standing place.
    pub seat: Option<SeatName>,
    pub area: Option<String>,
    pub price: Option<Money>,
    /// The name of the guest.
    pub holder: Option<String>,
    /// Whether the pass is valid.
    pub state: PassState,
}

/// The state of a pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PassState {
    /// Valid for entry.
    Valid,
    /// Already used for entry.
    Used,
    /// The pass was refunded or replaced.
    Void,
}

/// An order in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderCard {
    pub order: String,
    pub show: Show,
    /// The number of seats and places.
    pub quantity: u32,
    /// The price of the whole order.
    pub total: Money,
    /// Whether the order is awaiting payment.
    pub to_pay: bool,
    /// Whether the order has been or will be fully refunded.
    pub refunded: bool,
    /// Set if the order opens through a link.
    pub path: Option<String>,
    /// The sum of completed and pending refunds.
    pub returned: Option<Money>,
}

/// The state of the form that corrects an order's email address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderEmailForm {
    /// Whether the visitor may use the form.
    pub is_offered: bool,
    /// Whether the address was changed just now.
    pub is_saved: bool,
    /// The submitted text, if it was not accepted.
    pub rejected: Option<String>,
    /// Whether that text is an address with too many tickets.
    pub is_over_limit: bool,
    /// Whether the form was refused because only the box office can change the address.
    pub is_refused: bool,
}

/// A showtime for which the visitor is waiting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QueueCard {
    pub show: Show,
    /// `None` in a ballot, or if it could not be read.
    pub status: Option<BuyerStatus>,
}

/// A short link code that the visitor entered and that was rejected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RejectedCode {
    pub code: String,
    /// Whether the reason is that the link has been replaced.
    pub is_replaced: bool,
}
