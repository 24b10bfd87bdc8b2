//! `vestibule draw`: verifies a published draw offline, from files that anyone can download.

mod files;

use crate::cli::DrawCommand;
use anyhow::Context;
use files::{Draw, Receipt, read};
use std::fmt::{Display, Formatter, Result as Written};
use std::path::Path;
use std::process::ExitCode;
use vestibule_client::bodies::draw::BeaconInput;
use vestibule_client::{Client, ShowtimeId, Token, endpoints};
use vestibule_engine::draw::{ROUNDS, Shuffle, commitment, seed};
use vestibule_engine::{TicketNumber, merkle};
use vestibule_gateway::drand::Chain;

pub(crate) fn run(command: DrawCommand) -> anyhow::Result<ExitCode> {
    let DrawCommand::Verify { draw, receipt } = command;
    let draw: Draw = read(&draw, "a draw, as a gateway serves it under …/queue/draw")?;
    let receipt: Option<Receipt> =
        receipt.map(|file| read(&file, "a receipt, as a gateway serves it under …/receipt")).transpose()?;
    let found = check(&draw, receipt.as_ref());
    found.iter().for_each(|found| println!("{found}"));
    let (holds, verdict) = verdict(&found);
    println!("\n{verdict}");
    Ok(if holds { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns whether all checks passed, and the summary message.
fn verdict(found: &[CheckResult]) -> (bool, String) {
    let wrong = found.iter().filter(|found| matches!(found, CheckResult::Failed(_))).count();
    let is_foreign = found.iter().any(|found| matches!(found, CheckResult::OtherDraw(_)));
    let text = match wrong {
        0 if is_foreign => {
            "The receipt is not of this draw as it was saved. Everything else that can be checked holds.".to_owned()
        }
        0 => "All checks that these files allow have passed.".to_owned(),
        1 => "This draw was not made as it says: 1 of the statements above is wrong.".to_owned(),
        _ => format!("This draw was not made as it says: {wrong} of the statements above are wrong."),
    };
    (wrong == 0 && !is_foreign, text)
}

/// Submits the drand round that a showtime's queue is waiting for.
pub(crate) async fn submit_round(
    client: &Client,
    token: &Token,
    showtime: &ShowtimeId,
    file: Option<&Path>,
) -> anyhow::Result<ExitCode> {
    let draw = client.call(&endpoints::GET_DRAW, showtime).await?;
    let plan = draw.beacon_plan.context("this queue is not waiting for public randomness")?;
    let chain = Chain::of(&plan.source).with_context(|| {
        format!("this queue is waiting for round {} of {:?}, which is not a known drand chain", plan.round, plan.source)
    })?;
    let path = format!("{}/public/{}", chain.hash, plan.round);
    let Some(file) = file else {
        println!("{path}");
        return Ok(ExitCode::SUCCESS);
    };
    let proof = chain.read(plan.round, files::read_text(file)?.as_bytes());
    let proof = proof.with_context(|| format!("{} is not what drand serves under {path}", file.display()))?;
    let beacon = BeaconInput { round: plan.round, randomness: proof };
    let record = client.call(&endpoints::RECORD_RANDOMNESS, showtime).json(&beacon);
    let status = record.token(token).key(&client.new_key()).await?;
    println!("{} entrants are drawn", status.entrants);
    Ok(ExitCode::SUCCESS)
}

/// The result of one check.
#[derive(Debug, PartialEq, Eq)]
enum CheckResult {
    /// The check passed.
    Passed(String),
    /// The check failed.
    Failed(String),
    /// The files lack the data for this check.
    NotChecked(String),
    /// The receipt belongs to another draw, or to this one at another time.
    OtherDraw(String),
    /// The draw was moved from its announced time. The reader must judge whether that was fair.
    Moved(String),
}

impl Display for CheckResult {
    fn fmt(&self, f: &mut Formatter<'_>) -> Written {
        match self {
            Self::Passed(what) => write!(f, "holds        {what}"),
            Self::Failed(what) => write!(f, "WRONG        {what}"),
            Self::NotChecked(what) => write!(f, "not checked  {what}"),
            Self::OtherDraw(what) => write!(f, "OTHER DRAW   {what}"),
            Self::Moved(what) => write!(f, "MOVED        {what}"),
        }
    }
}

fn pass_or_fail(holds: bool, good: impl Into<String>, bad: impl Into<String>) -> CheckResult {
    if holds { CheckResult::Passed(good.into()) } else { CheckResult::Failed(bad.into()) }
}

/// Checks everything, in the order in which it became public.
fn check(draw: &Draw, receipt: Option<&Receipt>) -> Vec<CheckResult> {
    let mut all = Vec::new();
    match (draw.entrants, &draw.secret) {
        (None, _) => all.push(CheckResult::NotChecked(
            "The entrants are not fixed yet. Save this draw again once the queue is due to open.".into(),
        )),
        (Some(count), None) => all.push(CheckResult::NotChecked(format!(
            "{count} take part, and nothing is drawn yet. Keep this file: number and root must be the same afterwards."
        ))),
        (Some(count), Some(_)) => all.extend(check_drawn(draw, count)),
    }
    all.extend(check_times(draw));
    all.push(check_randomness(draw));
    match receipt {
        Some(receipt) => all.extend(check_receipt(draw, receipt)),
        None => all.push(CheckResult::NotChecked(
            "Whether you took part, and your queue position: add --receipt with the file of your receipt.".into(),
        )),
    }
    all
}

/// Checks the secret and the seed of a draw.
fn check_drawn(draw: &Draw, count: u64) -> Vec<CheckResult> {
    let (Some(secret), Some(root)) = (&draw.secret, &draw.merkle_root) else {
        return vec![CheckResult::Failed("The draw is incomplete: secret and merkleRoot are required.".into())];
    };
    let beacon = draw.beacon.as_ref().map(|beacon| beacon.0.as_slice());
    vec![
        pass_or_fail(
            commitment(&secret.0) == draw.commitment.0,
            "The secret is the one that was promised before anybody joined.",
            "The secret is not the one that was promised before anybody joined.",
        ),
        pass_or_fail(
            draw.seed.as_ref().is_some_and(|drawn| drawn.0 == seed(&secret.0, &root.0, beacon)),
            format!("The order of the {count} follows from the secret, from who took part, and from the randomness."),
            "The order does not follow from the secret, from who took part, and from the randomness.",
        ),
        pass_or_fail(
            draw.rounds == Some(ROUNDS),
            format!("They were shuffled in {ROUNDS} rounds, as is always done."),
            format!("They have to be shuffled in {ROUNDS} rounds."),
        ),
    ]
}

/// Checks that the list of entrants was not closed before the announced time.
fn check_times(draw: &Draw) -> Vec<CheckResult> {
    let mut all = Vec::new();
    if let (Some(from), Some(at)) = (draw.moved_from, draw.moved_at) {
        let text = format!("This draw was announced for {from}. It was moved to an earlier time, last at {at}.");
        all.push(CheckResult::Moved(text));
    }
    if let (Some(closed_at), Some(planned)) = (draw.closed_at, draw.lots_until.or(draw.opens_at)) {
        all.push(pass_or_fail(
            closed_at.0 >= planned.0,
            format!("The list of those who take part was closed at {closed_at}, and not before its time."),
            format!("The list of those who take part was closed at {closed_at}. It was to be open until {planned}."),
        ));
    }
    all
}

/// Checks that nobody could foresee or choose the randomness.
fn check_randomness(draw: &Draw) -> CheckResult {
    let Some(plan) = &draw.beacon_plan else {
        return CheckResult::NotChecked(match &draw.beacon {
            Some(_) => "Where the randomness comes from: the draw does not say.".into(),
            None => "Whether somebody chose the order: this draw uses no public randomness, so anyone who knew \
             the secret could try out orders by adding entrants until the queue opened."
                .into(),
        });
    };
    let Some(chain) = Chain::of(&plan.source) else {
        return CheckResult::NotChecked(format!(
            "The randomness: compare it with what {:?} published as round {}, and check that this was \
             after the queue was due to open.",
            plan.source, plan.round
        ));
    };
    let name = format!("round {} of drand's chain {}", plan.round, chain.name);
    let published_at = chain.published_at(plan.round);
    match draw.opens_at {
        Some(_) if draw.closed_at.is_some_and(|closed_at| published_at <= closed_at.0) => {
            return CheckResult::Failed(format!("The randomness, {name}, was public before the list was closed."));
        }
        Some(opens_at) if published_at <= opens_at.0 => {
            return CheckResult::Failed(format!(
                "The randomness, {name}, was public before the queue was due to open."
            ));
        }
        None => {
            return CheckResult::Failed(format!(
                "The draw waits for {name}, and does not say when the queue was due to open."
            ));
        }
        Some(_) => {}
    }
    match &draw.beacon {
        Some(beacon) => pass_or_fail(
            chain.check(plan.round, &beacon.0).is_ok(),
            format!("The randomness is {name}, signed by drand, and nobody knew it before the queue was due to open."),
            format!("The randomness is not {name}: drand has not signed it."),
        ),
        None if draw.secret.is_none() => CheckResult::Passed(format!(
            "The draw waits for {name}, which nobody knows before the queue is due to open."
        )),
        None => CheckResult::Failed(format!("The draw was to use {name}, and has used none.")),
    }
}

/// Checks a ticket's inclusion proof and queue position.
fn check_receipt(draw: &Draw, receipt: &Receipt) -> Vec<CheckResult> {
    let (Some(count), Some(root)) = (draw.entrants, &draw.merkle_root) else {
        return vec![CheckResult::OtherDraw(
            "The receipt is of a draw whose entrants are fixed, and this one's are not. If both are of the same show, save \
             the draw again."
                .into(),
        )];
    };
    if receipt.merkle_root.as_ref().is_some_and(|of| of != root) {
        return vec![CheckResult::OtherDraw(
            "The receipt is not of this draw: it has another list of entrants. If both are of the same show, the list was \
             changed in between."
                .into(),
        )];
    }
    let number = receipt.number;
    let leaf = merkle::leaf_hash(&merkle::leaf_data(TicketNumber(number), &receipt.subject_hash.0));
    let path: Vec<_> = receipt.proof.iter().map(|hash| hash.0).collect();
    let index = number.wrapping_sub(1);
    let took_part = leaf == receipt.leaf.0 && merkle::verify(&leaf, index, count, &path, &root.0);
    let mut all = vec![pass_or_fail(
        took_part,
        format!("Ticket {number} is one of the {count} in the draw."),
        format!("The receipt does not prove that ticket {number} is one of the {count} in the draw."),
    )];
    if let Some(drawn) = draw.seed.as_ref().filter(|_| took_part)
        && let Some(position) = Shuffle::new(drawn.0, count).position_of(index)
    {
        let place = position + 1;
        all.push(match receipt.place {
            Some(reported) if reported != place => {
                CheckResult::Failed(format!("Ticket {number} drew place {place}, and the receipt says {reported}."))
            }
            _ => CheckResult::Passed(format!("Ticket {number} drew place {place} of {count}.")),
        });
    }
    all
}

#[cfg(test)]
mod tests;
