//! Detection of commands that grow a queue, which a node refuses when low on memory.

use super::{eur, new_shard, showtime_id, small_venue, user_id};
use crate::bounds::Bounds;
use crate::*;

#[test]
fn only_buyers_without_a_ticket_grow_the_queue() {
    let mut shard = new_shard(Bounds::PRODUCTION);
    let showtime = showtime_id();
    let create = ShardCommand::CreateShowtime(CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: small_venue(),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale: Sale { method: Method::Fifo, ..Sale::default() },
        draw_secret: [7; 32],
    });
    let join = |name| ShardCommand::JoinQueue(JoinQueue { showtime, user: user_id(name) });
    let open = ShardCommand::OpenQueue(OpenQueue { showtime });
    for (command, adds) in
        [(create, false), (open, false), (join("ann"), true), (join("ann"), false), (join("bob"), true)]
    {
        let args = Envelope { request: None, command };
        assert_eq!(shard.growth(&args), adds.then_some(Growth::Line), "{args:?}");
        shard.apply(Timestamp(1), &[args]).remove(0).result.expect("the command is accepted");
    }
}
