//! What a queue has left to sell, and a waiting buyer's chances of getting some of it.

use serde::Serialize;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct SupplyView {
    /// Why no tickets are available, in the API's word. `None` if some are.
    pub shortage: Option<&'static str>,
    /// Whether reserved wheelchair spaces are free, and people in this queue can ask for one.
    pub takes_wheelchair_requests: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct ChancesView {
    pub chance: Chance,
    /// The tickets that are available now. If 0, the page shows no count.
    pub tickets: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Chance {
    Likely,
    Uncertain,
    TooEarly,
    VeryUnlikely,
}
