//! Email workload for runs with relays: requests emails and retries dead letters.

use super::{Client, Shop, Stage};
use crate::dice::Dice;
use crate::options::Options;
use crate::post::{RECEIVERS, SINK};
use std::sync::atomic::Ordering;
use tokio::time::sleep;
use vestibule_engine::{
    Contact, DeadLetterAction, DirectoryCommand, GetDeliveryAttempts, GetSinks, GroupId, InGroup, JoinQueue, Lanes,
    LanguageCode, NoteMailBounce, OrderId, OrganisationId, PutContact, PutSetting, Redeliver, RelayJob, RequestJob,
    ResendTickets, ResolveDeadLetters, Secret, SetLanguage, ShardCommand, ShowtimeId, UserId, WriteToHolders,
};

const LANGUAGE: LanguageCode = LanguageCode(*b"de");

/// Requests emails to buyers until the run starts closing, and retries dead letters until the run ends.
pub async fn correspond(client: Client, options: Options, shop: Shop, mut dice: Dice) {
    let catalogue = shop.await_catalogue().await;
    loop {
        sleep(dice.millis(500..=2_000)).await;
        for group in (1..=options.groups.max(shop.groups_planned.load(Ordering::SeqCst))).map(GroupId) {
            retry(&client, group).await;
        }
        if shop.stage() < Stage::Closing && !shop.is_organiser_idle {
            let showtime = *dice.pick(&catalogue.showtimes);
            request_email(&client, catalogue.organisation, showtime, &mut dice).await;
        }
    }
}

async fn retry(client: &Client, group: GroupId) {
    let Some(view) = client.query(InGroup(group, GetSinks(None)), false).await else { return };
    if view.sinks.iter().any(|sink| sink.given_up > 0) {
        let request = ResolveDeadLetters { sink: SINK.to_owned(), lanes: Lanes::All, remedy: DeadLetterAction::Retry };
        client.shard(group, ShardCommand::ResolveDeadLetters(request)).await;
    }
}

/// Many of these commands are refused, because the order does not exist or the queue is full.
async fn request_email(client: &Client, organisation: OrganisationId, showtime: ShowtimeId, dice: &mut Dice) {
    let group = showtime.group();
    let receiver = *dice.pick(&RECEIVERS);
    let request = async |command| _ = client.shard(group, command).await;
    match dice.within(0..=3) {
        0 => {
            let subject = "Doors".to_owned();
            let text = "They open at seven.".to_owned();
            request(ShardCommand::WriteToHolders(WriteToHolders { showtime, subject, text })).await;
            let user = UserId(dice.wide());
            let email = Some("ann@example.org".to_owned());
            request(ShardCommand::JoinQueue(JoinQueue { showtime, user })).await;
            let contact = Contact { language: LANGUAGE, email, phone: None, push: None, place_code: String::new() };
            let contact = dice.percent(80).then_some(contact);
            request(ShardCommand::PutContact(PutContact { showtime, user, contact })).await;
        }
        1 => {
            let order = OrderId::new(group, dice.within(1..=4));
            request(ShardCommand::SetLanguage(SetLanguage { order, language: LANGUAGE })).await;
            request(ShardCommand::ResendTickets(ResendTickets { order })).await;
            request(ShardCommand::NoteMailBounce(NoteMailBounce { order, address: None, why: "full".to_owned() }))
                .await;
        }
        2 => {
            let name = format!("endpoint {receiver}");
            let value = dice.percent(80).then(|| Secret("a key".to_owned()));
            let setting = PutSetting { organisation, name, expected_version: None, value };
            client.directory(DirectoryCommand::PutSetting(setting)).await;
            request(ShardCommand::RequestJob(RequestJob { organisation, relay_job: RelayJob::TrialWebhook(receiver) }))
                .await;
        }
        _ => {
            let query = GetDeliveryAttempts { sink: SINK.to_owned(), receiver };
            let Some(tries) = client.query(InGroup(group, query), false).await else { return };
            if !tries.is_empty() {
                let message = dice.pick(&tries).outbox_message.id();
                request(ShardCommand::Redeliver(Redeliver {
                    sink: SINK.to_owned(),
                    receiver,
                    outbox_message: message,
                }))
                .await;
            }
        }
    }
}
