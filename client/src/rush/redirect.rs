//! Options for simulated redirect payments and their failure modes.

use super::Percent;
use super::script::BuyerRng;
use crate::Token;

/// The share of redirected buyers who also pay in a second tab.
const TWO_TABS_SHARE: f64 = 0.1;

/// Options for buyers who pay on the sandbox's page. All shares are from 0 to 1. By default every buyer pays with a
/// card token.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Redirects {
    /// The share of buyers who pay on the page. The other shares are relative to these buyers.
    pub share: f64,
    /// The share whose provider webhook is late.
    pub notices_late: f64,
    /// The share whose provider webhook is duplicated.
    pub notices_twice: f64,
    /// The share whose provider webhooks arrive out of order.
    pub notices_out_of_order: f64,
    /// The share whose provider webhook is lost.
    pub notices_never: f64,
    /// The share whose bank confirms after a delay.
    pub pay_later: f64,
    /// The share who leave the page without paying.
    pub walk_away: f64,
    /// The share who pay but never return from the page.
    pub never_back: f64,
    /// An organiser's token. Without it, the ledger is not checked.
    pub organiser: Option<Token>,
}

/// Command-line arguments for [`Redirects`].
#[derive(Debug, Clone, clap::Args)]
#[non_exhaustive]
pub struct RedirectArgs {
    /// Share of buyers who pay on the provider's page, which must be the sandbox. The following shares are relative to
    /// these buyers.
    #[arg(long, value_name = "PERCENT", default_value = "0%")]
    pub redirect: Percent,
    /// Share whose provider webhook is 8 seconds late.
    #[arg(long = "webhooks-late", value_name = "PERCENT")]
    #[arg(default_value = "0%", requires = "redirect")]
    pub notices_late: Percent,
    /// Share whose provider webhook is duplicated.
    #[arg(long = "webhooks-twice", value_name = "PERCENT")]
    #[arg(default_value = "0%", requires = "redirect")]
    pub notices_twice: Percent,
    /// Share whose provider webhooks arrive out of order.
    #[arg(long = "webhooks-out-of-order", value_name = "PERCENT")]
    #[arg(default_value = "0%", requires = "redirect")]
    pub notices_out_of_order: Percent,
    /// Share whose provider webhook is lost. If the buyer does not return either, the gateway takes a minute to find
    /// the payment.
    #[arg(long = "webhooks-never", value_name = "PERCENT")]
    #[arg(default_value = "0%", requires = "redirect")]
    pub notices_never: Percent,
    /// Share whose bank confirms after 20 seconds.
    #[arg(long, value_name = "PERCENT", default_value = "0%", requires = "redirect")]
    pub pay_later: Percent,
    /// Share who leave the page without paying, so that their order expires.
    #[arg(long, value_name = "PERCENT", default_value = "0%", requires = "redirect")]
    pub walk_away: Percent,
    /// Share who pay, and do not come back from the page.
    #[arg(long = "never-return", value_name = "PERCENT")]
    #[arg(default_value = "0%", requires = "redirect")]
    pub never_back: Percent,
    /// An organiser's token. With redirects, enables checking the ledger against the showtime's report.
    #[arg(long, env = "VESTIBULE_TOKEN", hide_env_values = true)]
    pub token: Option<String>,
}

impl RedirectArgs {
    /// Converts to shares from 0 to 1. Fails if mutually exclusive shares exceed 100%.
    pub fn redirects(&self) -> Result<Redirects, String> {
        let too_many = |shares: &[Percent]| shares.iter().map(|it| it.share()).sum::<f64>() > 1.0 + 1e-9;
        if too_many(&[self.notices_late, self.notices_twice, self.notices_out_of_order, self.notices_never]) {
            return Err("the shares of --webhooks-… add up to more than 100%".to_owned());
        }
        if too_many(&[self.walk_away, self.never_back]) {
            return Err("--walk-away and --never-return add up to more than 100%".to_owned());
        }
        Ok(Redirects {
            share: self.redirect.share(),
            notices_late: self.notices_late.share(),
            notices_twice: self.notices_twice.share(),
            notices_out_of_order: self.notices_out_of_order.share(),
            notices_never: self.notices_never.share(),
            pay_later: self.pay_later.share(),
            walk_away: self.walk_away.share(),
            never_back: self.never_back.share(),
            organiser: self.token.as_deref().map(Token::new),
        })
    }
}

/// How one buyer pays on the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct RedirectBehaviour {
    pub(super) webhooks: WebhookTiming,
    pub(super) pays_later: bool,
    pub(super) has_two_tabs: bool,
    pub(super) departure: Option<Departure>,
}

/// How the sandbox sends a payment's provider webhooks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WebhookTiming {
    /// One webhook, immediately.
    AtOnce,
    /// One webhook, 8 seconds late.
    Late,
    /// Two webhooks, immediately.
    Twice,
    /// A refund webhook first, and the payment webhook 8 seconds later.
    OutOfOrder,
    /// No webhook.
    Never,
}

impl WebhookTiming {
    /// The value of `notices` in the sandbox's request.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::AtOnce => "atOnce",
            Self::Late => "late",
            Self::Twice => "twice",
            Self::OutOfOrder => "outOfOrder",
            Self::Never => "never",
        }
    }
}

/// The point at which a buyer abandons the payment flow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Departure {
    BeforePaying,
    AfterPaying,
}

impl Redirects {
    pub(super) fn is_enabled(&self) -> bool {
        self.share > 0.0
    }

    /// Picks a buyer's redirect behaviour, if any, from a dedicated random stream.
    pub(super) fn pick(&self, mut rng: BuyerRng) -> Option<RedirectBehaviour> {
        let notices = [
            (self.notices_late, WebhookTiming::Late),
            (self.notices_twice, WebhookTiming::Twice),
            (self.notices_out_of_order, WebhookTiming::OutOfOrder),
            (self.notices_never, WebhookTiming::Never),
        ];
        let walks = [(self.walk_away, Departure::BeforePaying), (self.never_back, Departure::AfterPaying)];
        (rng.fraction() < self.share).then(|| RedirectBehaviour {
            webhooks: pick_weighted(&notices, rng.fraction()).unwrap_or(WebhookTiming::AtOnce),
            pays_later: rng.fraction() < self.pay_later,
            has_two_tabs: rng.fraction() < TWO_TABS_SHARE,
            departure: pick_weighted(&walks, rng.fraction()),
        })
    }
}

/// Picks a weighted choice. `None` if `roll` exceeds the total weight.
fn pick_weighted<T: Copy>(choices: &[(f64, T)], mut roll: f64) -> Option<T> {
    choices.iter().find_map(|&(share, choice)| {
        roll -= share;
        (roll < 0.0).then_some(choice)
    })
}
