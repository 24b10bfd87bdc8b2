//! Version 0.5.0 kept values of several pages in `RunDetails`, and selected three pages by `RunPage::kind`.

use crate::Page;
use crate::views::{MarketingConsent, PageDetails, PlanConflict, PlanCorrectionDetails, RunDetails};
use std::collections::BTreeMap;
use std::mem::take;

/// Moves each deprecated value that is set to its new place. `None` if none is set.
pub(crate) fn without_deprecated_values(page: &Page, details: &PageDetails) -> Option<(Page, PageDetails)> {
    if !matches!(page, Page::Run(..)) && !has_deprecated_values(&details.run) {
        return None;
    }
    let mut details = details.clone();
    let fields = take(&mut details.run.fields);
    details.pay.is_consent_ticked |= fields.get("consent").is_some_and(|value| !value.is_empty());
    if let Some((given_at, text)) = details.run.consent.take() {
        details.organiser.order.consent = Some(MarketingConsent { given_at, text });
    }
    if let Some(ids) = fields.get("former") {
        details.organiser.scanner.former_ids = vec![ids.clone()];
    }
    if let Some(numbers) = fields.get("orders") {
        details.organiser.erasure.order_numbers = Some(numbers.split_terminator(", ").map(str::to_owned).collect());
    }
    move_plan_correction(&mut details.run, fields.clone(), &mut details.organiser.plan_correction);
    let start_hour = fields.get("startHour").and_then(|hour| hour.parse().ok());
    details.organiser.planner.submitted.extend(fields);

    let page = match page.clone() {
        Page::Run(view, run) if run.kind == "phases" => Page::Phases(view, run),
        Page::Run(view, run) if run.kind == "days" => Page::EntryDays(view, run),
        Page::Run(view, run) => Page::OtherDates(view, run),
        Page::CashUp(mut cash_up) => {
            cash_up.start_hour = cash_up.start_hour.or(start_hour);
            Page::CashUp(cash_up)
        }
        page => page,
    };
    Some((page, details))
}

fn has_deprecated_values(run: &RunDetails) -> bool {
    !run.fields.is_empty()
        || run.consent.is_some()
        || !run.conflicts.is_empty()
        || !run.corrected_events.is_empty()
        || !run.bands.is_empty()
}

fn move_plan_correction(run: &mut RunDetails, mut fields: BTreeMap<String, String>, to: &mut PlanCorrectionDetails) {
    let mut count = |name: &str| fields.remove(name)?.parse().ok();
    to.seat_count = count("count").or(to.seat_count);
    to.date_count = count("dates").unwrap_or(to.date_count);
    to.submitted.extend(fields);
    to.bands.append(&mut run.bands);
    to.events.append(&mut run.corrected_events);
    for (title, starts_at, seats) in take(&mut run.conflicts) {
        to.conflicts.push(PlanConflict { title, starts_at, seats });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;
    use crate::samples::{self, Sample};

    /// Expresses a sample as a caller of version 0.5.0 does.
    fn to_released(Sample { page, details, .. }: &mut Sample) {
        let run = &mut details.run;
        let organiser = &mut details.organiser;
        let correction = take(&mut organiser.plan_correction);
        run.fields = correction.submitted;
        if let Some(count) = correction.seat_count {
            run.fields.insert("count".into(), count.to_string());
            run.fields.insert("dates".into(), correction.date_count.to_string());
        }
        run.bands = correction.bands;
        run.corrected_events = correction.events;
        run.conflicts = correction.conflicts.into_iter().map(|it| (it.title, it.starts_at, it.seats)).collect();
        run.consent = organiser.order.consent.take().map(|it| (it.given_at, it.text));
        run.fields.append(&mut organiser.planner.submitted);
        if let Some(numbers) = organiser.erasure.order_numbers.take() {
            run.fields.insert("orders".into(), numbers.join(", "));
        }
        if !organiser.scanner.former_ids.is_empty() {
            run.fields.insert("former".into(), take(&mut organiser.scanner.former_ids).join(" "));
        }
        if take(&mut details.pay.is_consent_ticked) {
            run.fields.insert("consent".into(), "1".into());
        }
        if let Page::CashUp(cash_up) = page
            && let Some(hour) = cash_up.start_hour.take()
        {
            run.fields.insert("startHour".into(), hour.to_string());
        }
        *page = match page.clone() {
            Page::Phases(view, it) => Page::Run(view, crate::views::RunPage { kind: "phases", ..it }),
            Page::EntryDays(view, it) => Page::Run(view, crate::views::RunPage { kind: "days", ..it }),
            Page::OtherDates(view, it) => Page::Run(view, crate::views::RunPage { kind: "dates", ..it }),
            other => other,
        };
    }

    /// Sets the values that no sample has.
    fn add_values(Sample { page, details, .. }: &mut Sample) {
        match page {
            Page::CashUp(cash_up) => cash_up.start_hour = Some(6),
            Page::Checkout(_) => details.pay.is_consent_ticked = true,
            Page::Scanner(_) => details.organiser.scanner.former_ids = vec!["showtime_1".into(), "showtime_2".into()],
            Page::Planner(_) => _ = details.organiser.planner.submitted.insert("presale".into(), "1".into()),
            _ => {}
        }
    }

    #[test]
    fn released_callers_get_the_same_pages() {
        let mut compared = 0;
        for mut sample in samples::all(Language::English) {
            add_values(&mut sample);
            // No release has this value.
            sample.details.organiser.plan_correction.implausible_number = None;
            let html = sample.page.render(&sample.frame, &sample.details).expect("a page");
            to_released(&mut sample);
            if without_deprecated_values(&sample.page, &sample.details).is_some() {
                assert_eq!(
                    sample.page.render(&sample.frame, &sample.details).expect("a page"),
                    html,
                    "{}",
                    sample.name
                );
                compared += 1;
            }
        }
        assert!(compared > 20, "only {compared} samples have such values");
    }
}
