//! The organiser of a scenario, who sends its actions to the cluster from a separate machine.

use crate::dice::Dice;
use crate::names::{ORGANISER_HOST, address};
use crate::net::SimConnector;
use crate::options::Options;
use crate::plant::Plant;
use crate::sentence::{OrganiserAct, Sentence};
use crate::venue::find_seat;
use crate::workload::{Client, SaleCatalogue, Shop, Stage};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::GrpcCluster;
use vestibule_engine::{
    AwaitOpening, BlockSeats, CancelShowtime, CloseQueue, OpenQueue, OrderId, PauseQueue, RefundOrder, ResumeQueue,
    SalePatch, ShardCommand, UnblockSeats, UpdateSale,
};

/// The interval between retries of an unanswered command.
const RETRY: Duration = Duration::from_millis(100);

struct Action {
    act: OrganiserAct,
    sentence: Sentence,
    /// The last order of the buyer that the sentence names.
    order: Option<OrderId>,
}

#[derive(Default)]
struct State {
    todo: VecDeque<Action>,
    /// The first action that was refused, with the reason.
    failure: Option<String>,
}

pub(super) struct ScriptedOrganiser(Rc<RefCell<State>>);

impl ScriptedOrganiser {
    /// Adds the organiser's machine. The run waits until all actions are done.
    pub(super) fn start(options: &Options, plant: &mut Plant, shop: &Shop) -> Self {
        let state = Rc::<RefCell<State>>::default();
        shop.web.expect_visitors(1);
        let shared = state.clone();
        let options = options.clone();
        let shop = shop.clone();
        plant.add_host(ORGANISER_HOST, false, move || run(shared.clone(), options.clone(), shop.clone()));
        Self(state)
    }

    pub(super) fn enqueue(&self, act: OrganiserAct, sentence: Sentence, order: Option<OrderId>) {
        self.0.borrow_mut().todo.push_back(Action { act, sentence, order });
    }

    pub(super) fn failure(&self) -> Option<String> {
        self.0.borrow().failure.clone()
    }
}

async fn run(state: Rc<RefCell<State>>, options: Options, shop: Shop) {
    let trace = shop.history.trace();
    let catalogue = shop.await_catalogue().await;
    let seeds = (1..=options.nodes).map(address).collect();
    let cluster = GrpcCluster::new(seeds, Arc::new(SimConnector::new(trace.clone())));
    let dice = Dice::new(options.seed, ORGANISER_HOST);
    let client = Client::new("organiser".to_owned(), cluster, shop.history.clone(), dice, 0);
    loop {
        let next = state.borrow_mut().todo.pop_front();
        match next {
            Some(action) => {
                if let Err(why) = perform(&action, &client, &catalogue).await {
                    trace.note("organiser", format!("GIVES UP: `{}`: {why}", action.sentence));
                    state.borrow_mut().failure.get_or_insert(format!("`{}` failed: {why}", action.sentence));
                }
            }
            None if shop.stage() >= Stage::Closing => return shop.web.leave(),
            None => tokio::time::sleep(options.tick).await,
        }
    }
}

async fn perform(action: &Action, client: &Client, catalogue: &SaleCatalogue) -> Result<(), String> {
    let command = command(action, catalogue).ok_or("the buyer has no order")?;
    loop {
        match client.shard(catalogue.showtimes[0].group(), command.clone()).await {
            Some(result) => return result.map(drop).map_err(|refusal| refusal.to_string()),
            None => tokio::time::sleep(RETRY).await,
        }
    }
}

fn command(Action { act, sentence, order }: &Action, catalogue: &SaleCatalogue) -> Option<ShardCommand> {
    let showtime = catalogue.showtimes[0];
    let reason = "a step of the scenario".to_owned();
    let seats = sentence.seats.iter().filter_map(|name| find_seat(&catalogue.seat_map, name)).collect();
    Some(match act {
        OrganiserAct::Open => ShardCommand::OpenQueue(OpenQueue { showtime }),
        OrganiserAct::UndoOpening => ShardCommand::AwaitOpening(AwaitOpening { showtime }),
        OrganiserAct::Pause => ShardCommand::PauseQueue(PauseQueue { showtime }),
        OrganiserAct::Resume => ShardCommand::ResumeQueue(ResumeQueue { showtime }),
        OrganiserAct::Close => ShardCommand::CloseQueue(CloseQueue { showtime }),
        OrganiserAct::SetRate => {
            let rate_per_minute = sentence.amount.and_then(|rate| rate.try_into().ok());
            ShardCommand::UpdateSale(UpdateSale {
                showtime,
                patch: SalePatch { rate_per_minute, ..SalePatch::default() },
            })
        }
        OrganiserAct::Block => ShardCommand::BlockSeats(BlockSeats { showtime, seats, reason, channel: None }),
        OrganiserAct::Unblock => ShardCommand::UnblockSeats(UnblockSeats { showtime, seats }),
        OrganiserAct::Refund => ShardCommand::RefundOrder(RefundOrder { order: (*order)?, seats: None, reason }),
        OrganiserAct::Cancel => ShardCommand::CancelShowtime(CancelShowtime { showtime, reason }),
    })
}
