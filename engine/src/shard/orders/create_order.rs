//! `CreateOrder`: places an order with its language, and completes it if it is free.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::attributes::Consent;
use crate::shard::notifications::check_language;
use crate::{CreateOrder, LanguageCode, OrderOption, Outcome, PaymentOutcome, RecordPayment, Refusal, SetLanguage};

impl Shard {
    pub(crate) fn create_order(&mut self, args: &CreateOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut language = LanguageCode::USUAL;
        let mut free_payment = None;
        let mut consent = None;
        for option in &args.options {
            match *option {
                OrderOption::Language(code) => language = code,
                OrderOption::CompleteIfFree(payment) => free_payment = Some(payment),
                OrderOption::MarketingConsent(ref text) => {
                    check_user_text(self.state.rules(), "marketingConsent", text, 1, crate::PROFILE_TEXT_LEN_MAX)?;
                    consent = Some(Consent { given_at: self.state.now, text: text.clone() });
                }
                OrderOption::Name(_) | OrderOption::Reference(_) | OrderOption::Priced(..) => {}
            }
        }
        check_language(language)?;

        // Only this first step can still be refused.
        let placed = self.dispatch(&args.placement(), events)?;
        let Outcome::Ordered { order } = &placed else { return Ok(placed) };
        let amount = order.total;
        let order = order.order;
        self.set_language(&SetLanguage { order, language })?;
        if consent.is_some() {
            self.attributes_mut(order).consent = consent;
        }
        if let Some(payment) = free_payment
            && amount.amount == 0
        {
            let paid = RecordPayment { order, payment, outcome: PaymentOutcome::Succeeded, amount };
            return self.record_payment(&paid, events);
        }
        Ok(placed)
    }
}
