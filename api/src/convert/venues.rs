//! Conversions for [`bodies::venues`](crate::bodies::venues).

use crate::bodies::seating_plan::SeatingPlan;
use crate::bodies::venues::{AreaInput, AreaOnSale, PlanRemark, Severity};
use serde_json::json;
use serde_json::value::RawValue;
use std::collections::BTreeSet;
use vestibule_engine::SeatMap;
use vestibule_engine::plan::{ExtraArea, PlanProblems};

impl SeatingPlan {
    /// The plan of a venue that has only areas, whose categories become the plan's. `None` if there are no areas.
    pub fn of_areas(areas: &[AreaInput]) -> Option<Self> {
        let mut seen = BTreeSet::new();
        let names = areas.iter().map(|area| area.category.trim()).filter(|name| seen.insert(*name));
        let categories: Vec<_> = names.map(|name| json!({"name": name})).collect();
        let plan = json!({"name": areas.first()?.name, "categories": categories});
        RawValue::from_string(plan.to_string()).ok().map(Self)
    }
}

impl From<AreaInput> for ExtraArea {
    fn from(AreaInput { name, capacity, category }: AreaInput) -> Self {
        Self { name, capacity, category }
    }
}

/// Converts a plan's problems into human-readable messages.
pub fn remarks(problems: &PlanProblems, severity: Severity) -> Vec<PlanRemark> {
    let say =
        |place: &str, message: &str| PlanRemark { place: place.to_owned(), message: message.to_owned(), severity };
    let named = problems.named.iter().map(|problem| say(&problem.place, &problem.message));
    named.chain((problems.more > 0).then(|| say("elsewhere", &format!("{} more", problems.more)))).collect()
}

/// The areas of a map.
pub fn areas_on_sale(map: &SeatMap) -> Vec<AreaOnSale> {
    let category = |id| map.category(id).map(|category| category.name.clone());
    let areas = map.areas.iter();
    areas
        .map(|area| AreaOnSale { name: area.name.clone(), capacity: area.capacity, category: category(area.category) })
        .collect()
}
