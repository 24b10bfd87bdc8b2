//! The store of unmatched credits.

use super::*;
use crate::identity_store::credits::{CLOSED_CREDITS_MAX, OPEN_CREDITS_MAX};

const ORGANISATION: OrganisationId = OrganisationId(1);
/// The number of the first job, which is the time at which it begins.
const JOB: u64 = MINUTE;

fn locked() -> Harness<Directory> {
    let mut harness = Harness::organisation();
    let options = vec![JobOption::Exclusive];
    let begin = BeginJob { organisation: ORGANISATION, first: None, payload: "lock".into(), options };
    assert_eq!(harness.submit(DirectoryCommand::BeginJob(Box::new(begin))), stored(JOB));
    harness
}

fn save(credits: impl IntoIterator<Item = UnmatchedCredit>) -> StaffCommand {
    StaffCommand::SaveCredits(ORGANISATION, JOB, credits.into_iter().collect())
}

fn page(harness: &Harness<Directory>, is_open: bool, after: Option<(u32, u128)>) -> CreditPage {
    let query = StaffQuery::CreditPage { organisation: ORGANISATION, is_open, after, limit: 2 };
    let DirectoryAnswer::Staff(StaffAnswer::CreditPage(page)) = harness.machine.query(&query.into()) else { panic!() };
    page
}

fn lines(page: &CreditPage) -> Vec<u128> {
    page.credits.iter().map(|credit| credit.line).collect()
}

/// Stores the lines from 0 to `len`, without the harness's reload after each command.
fn fill(harness: &mut Harness<Directory>, len: usize, is_open: bool) {
    let credits: Vec<_> = (0..len as u128).map(|line| UnmatchedCredit { is_open, ..unmatched_credit(line) }).collect();
    for batch in credits.chunks(CREDITS_BATCH_MAX) {
        let command = DirectoryCommand::Staff(Box::new(save(batch.to_vec())));
        let replies = harness.machine.apply(Timestamp(harness.now), &[Envelope { request: None, command }]);
        assert_eq!(replies[0].result, Ok(Outcome::Done));
    }
}

#[test]
fn credits_are_stored_once_and_paged_by_day() {
    let mut harness = locked();
    let credits = [(1, 30), (2, 10), (3, 20)].map(|(line, day)| UnmatchedCredit { day, ..unmatched_credit(line) });
    for _ in 0..2 {
        harness.staff(save(credits.clone())).unwrap();
    }
    let first = page(&harness, true, None);
    assert_eq!((lines(&first), first.has_more, first.total), (vec![2, 3], true, 3));
    let second = page(&harness, true, Some((20, 3)));
    assert_eq!((lines(&second), second.has_more), (vec![1], false));

    harness.staff(StaffCommand::DeleteCredits(ORGANISATION, JOB, vec![2, 9])).unwrap();
    assert_eq!(lines(&page(&harness, true, None)), [3, 1]);
}

#[test]
fn closed_or_erased_credit_has_no_personal_data() {
    let mut harness = locked();
    let closed = UnmatchedCredit { is_open: false, ..unmatched_credit(1) };
    harness.staff(save([closed, UnmatchedCredit { is_erased: true, ..unmatched_credit(2) }])).unwrap();
    harness.staff(save([unmatched_credit(2)])).unwrap();
    for is_open in [false, true] {
        assert_eq!(page(&harness, is_open, None).credits[0].details, None);
    }
}

#[test]
fn erasure_outlasts_a_job_that_read_the_credit_before() {
    let mut harness = locked();
    harness.staff(save([unmatched_credit(1), unmatched_credit(2)])).unwrap();
    harness.staff(StaffCommand::EraseCredits(OrganisationId(2), vec![2])).unwrap();
    harness.staff(StaffCommand::EraseCredits(ORGANISATION, vec![1, 9])).unwrap();
    let wanted = [UnmatchedCredit { is_erased: true, details: None, ..unmatched_credit(1) }, unmatched_credit(2)];
    assert_eq!(page(&harness, true, None).credits, wanted);
    harness.staff(save([unmatched_credit(1)])).unwrap();
    assert_eq!(page(&harness, true, None).credits, wanted);
}

#[test]
fn ended_job_changes_no_credit() {
    let mut harness = locked();
    harness.submit(DirectoryCommand::FinishJob(FinishJob { organisation: ORGANISATION, job: JOB })).unwrap();
    for command in [save([unmatched_credit(1)]), StaffCommand::DeleteCredits(ORGANISATION, JOB, vec![1])] {
        assert_eq!(harness.staff(command), Err(Refusal::VersionMismatch { expected: JOB, actual: 0 }));
    }
}

#[test]
fn invalid_credit_refuses_its_whole_batch() {
    let mut harness = locked();
    let details = Some(CreditDetails { text: "x".repeat(1_201), ..CreditDetails::default() });
    for invalid in
        [UnmatchedCredit { details, ..unmatched_credit(2) }, UnmatchedCredit { returned: 6, ..unmatched_credit(2) }]
    {
        assert!(matches!(harness.staff(save([unmatched_credit(1), invalid])), Err(Refusal::OutOfBounds { .. })));
    }
}

#[test]
fn full_list_refuses_only_new_open_credits() {
    let mut harness = locked();
    fill(&mut harness, OPEN_CREDITS_MAX, true);
    assert!(matches!(harness.staff(save([unmatched_credit(u128::MAX)])), Err(Refusal::AtCapacity { .. })));
    harness.staff(save([unmatched_credit(0), UnmatchedCredit { is_open: false, ..unmatched_credit(1) }])).unwrap();
}

#[test]
fn oldest_closed_credit_makes_room() {
    let mut harness = locked();
    fill(&mut harness, CLOSED_CREDITS_MAX, false);
    harness.staff(save([UnmatchedCredit { is_open: false, ..unmatched_credit(u128::MAX) }])).unwrap();
    let first = page(&harness, false, None);
    assert_eq!((lines(&first), first.total), (vec![1, 2], CLOSED_CREDITS_MAX as u64));
}
