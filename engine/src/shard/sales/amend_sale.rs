//! `AmendSale`: changes a sale's settings or prices, unless they have changed since the sender read them.

use crate::group_state::Events;
use crate::protocol::validation::{check_accessible_hours, check_each_price};
use crate::shard::Shard;
use crate::{
    AmendSale, CountAddresses, KeepAccessible, Outcome, Refusal, SaleAmendment, SetPrices, UpdateSale, sale_digest,
};

impl Shard {
    pub(crate) fn amend_sale(&mut self, args: &AmendSale, events: &mut Events) -> Result<Outcome, Refusal> {
        match &args.change {
            SaleAmendment::Settings { patch, accessible_hours, .. }
            | SaleAmendment::SettingsAndPhases { patch, accessible_hours, .. } => {
                patch.validate()?;
                accessible_hours.flatten().map_or(Ok(()), check_accessible_hours)?;
            }
            SaleAmendment::Prices(prices) => check_each_price(&prices.iter().flatten().copied().collect::<Vec<_>>())?,
        }
        let showtime = args.showtime;
        let now = self.showtime(args.showtime)?;
        let actual = sale_digest(&self.sale_of(now), now.prices(), now.accessible_hours(), now.counts_addresses());
        if let Some(expected) = args.expected_digest.filter(|expected| *expected != actual) {
            return Err(Refusal::VersionMismatch { expected: expected.into(), actual: actual.into() });
        }
        if let SaleAmendment::SettingsAndPhases { phase_starts, .. } = &args.change {
            self.check_phase_starts(showtime, phase_starts)?;
        }

        match &args.change {
            SaleAmendment::Settings { patch, accessible_hours, counts_addresses }
            | SaleAmendment::SettingsAndPhases { patch, accessible_hours, counts_addresses, .. } => {
                // Only this first step can still be refused.
                let outcome = self.update_sale(&UpdateSale { showtime, patch: (**patch).clone() }, events)?;
                if let Some(hours) = *accessible_hours {
                    self.keep_accessible(&KeepAccessible { showtime, hours })?;
                }
                if let Some(counts) = *counts_addresses {
                    self.count_addresses(&CountAddresses { showtime, counts })?;
                }
                if let SaleAmendment::SettingsAndPhases { phase_starts, .. } = &args.change {
                    self.move_phases(showtime, phase_starts, events);
                }
                Ok(outcome)
            }
            SaleAmendment::Prices(prices) => self.set_prices(&SetPrices { showtime, prices: prices.clone() }, events),
        }
    }
}
