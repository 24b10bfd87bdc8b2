//! `ChangeSettings`: merges a patch with the stored settings.

use crate::group_state::Events;
use crate::protocol::validation::{check_accessible_hours, check_transfer_terms};
use crate::shard::Shard;
use crate::{
    ChangeSettings, Outcome, Patch, PromoSettings, PromoValue, Refusal, SaleAmendment, SetPrices, SetWaitlistTerms,
    SettingValue, SettingsChange, ShowtimeChange, ShowtimeId, ShowtimeSettings, SizeArea,
};

impl Shard {
    pub(crate) fn change_settings(&mut self, args: &ChangeSettings, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        match &args.change {
            SettingsChange::Showtime(patch) => self.patch_showtime(id, patch, events)?,
            SettingsChange::Round(patch) => self.patch_round(id, patch, events)?,
            SettingsChange::PromoCode(code, patch) => self.patch_promo_code(id, code, patch, events)?,
            SettingsChange::EndPromoCode(code) => self.end_promo_code(id, code, events)?,
            SettingsChange::CreatePromoCode(code, settings) => self.create_promo_code(id, code, settings, events)?,
        }
        Ok(Outcome::Done)
    }

    fn patch_showtime(
        &mut self,
        id: ShowtimeId,
        patch: &Patch<SettingValue>,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let view = self.settings_view(self.showtime(id)?);
        let after = patch.apply(&view.settings)?;
        let changes = view.changes_to(&after)?;
        changes.iter().try_for_each(|change| self.check_setting(id, change, &after))?;

        changes.iter().try_for_each(|change| self.apply_change(id, change, events))
    }

    /// Refuses what applying the change would refuse, so that no patch is applied in part.
    fn check_setting(&self, id: ShowtimeId, change: &ShowtimeChange, after: &ShowtimeSettings) -> Result<(), Refusal> {
        let showtime = id;
        match change {
            ShowtimeChange::Sale(SaleAmendment::Settings { patch, accessible_hours, .. }) => {
                accessible_hours.flatten().map_or(Ok(()), check_accessible_hours)?;
                self.check_sale_update(id, patch).map(drop)
            }
            ShowtimeChange::Prices(prices) => {
                self.check_new_prices(&SetPrices { showtime, prices: prices.clone() }, &after.phases).map(drop)
            }
            &ShowtimeChange::AreaSize(area, size) => {
                let resize =
                    SizeArea { showtime, area, capacity: Some(size.capacity), kept_back: Some(size.kept_back) };
                self.check_area_size(&resize).map(drop)
            }
            ShowtimeChange::Gate(gate) => self.check_new_gate(self.queue_of(id), gate),
            ShowtimeChange::SharedCode(code) => self.check_new_shared_code(self.queue_of(id), code.as_ref()),
            ShowtimeChange::QueueMessage(text) => self.check_queue_message(text),
            ShowtimeChange::NoQueueMessage | ShowtimeChange::NoTransfers => Ok(()),
            &ShowtimeChange::TransferTerms(terms) => check_transfer_terms(Some(terms)),
            &ShowtimeChange::WaitlistTerms(terms) => self.check_waitlist_terms(&SetWaitlistTerms { showtime, terms }),
            _ => self.check_seated_setting(id, change),
        }
    }

    /// The same for the settings that no round, room or rehearsal has.
    fn check_seated_setting(&self, id: ShowtimeId, change: &ShowtimeChange) -> Result<(), Refusal> {
        self.seated_showtime(id)?;
        match change {
            ShowtimeChange::Phases(name, phases) => self.check_phases(id, name, phases),
            ShowtimeChange::LimitedTicketTypes(version, all) => {
                self.check_ticket_types(id, *version, &Vec::from_iter(all.iter().map(|(it, _)| it.clone())))
            }
            ShowtimeChange::TypeSettings(version, all) => {
                self.check_ticket_types(id, *version, &Vec::from_iter(all.iter().map(|it| it.ticket_type.clone())))
            }
            ShowtimeChange::EntryWindows(windows) => self.check_entry_windows(id, windows),
            &ShowtimeChange::PassTerms(terms) => self.check_pass_terms(id, terms),
            ShowtimeChange::OwnTaxRate(own) => self.check_own_tax_rate(own.as_ref()),
            _ => Ok(()),
        }
    }

    fn create_promo_code(
        &mut self,
        id: ShowtimeId,
        code: &str,
        settings: &PromoSettings,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.seated_showtime(id)?;
        if self.promo_settings(id, code).is_some_and(|known| known != *settings) {
            return Err(Refusal::AlreadyExists);
        }

        let (promo, limits) = settings.clone().into_stored(code);
        self.put_limited_promo_code(id, &promo, &limits, events)
    }

    fn patch_promo_code(
        &mut self,
        id: ShowtimeId,
        code: &str,
        patch: &Patch<PromoValue>,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.seated_showtime(id)?;
        let missing = || Refusal::out_of_bounds("code", "the showtime has no such promo code");
        let before = self.promo_settings(id, code).ok_or_else(missing)?;
        let (promo, limits) = patch.apply(&before)?.into_stored(code);

        self.put_limited_promo_code(id, &promo, &limits, events)
    }
}
