//! Each time of day of a draft repeats on its own weekdays.

use super::runs::open;
use crate::support::browser::signed_in;
use crate::support::shop::{lines, text};
use serde_json::{Value, json};

/// A Tuesday evening and a Saturday matinee.
const STARTS: [&str; 2] = ["2027-03-02T19:30", "2027-03-06T14:00"];

fn days_and_times(draft: &Value) -> Vec<String> {
    lines(&draft["dates"], &[""]).iter().map(|it| it[8..16].to_owned()).collect()
}

/// Submits the first step with an empty date field between the two dates.
async fn plan(weekdays: &[&str]) -> Vec<String> {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    staff.open("/organiser/new").await;
    let mut fields =
        vec![("title", "Run"), ("date", STARTS[0]), ("date", ""), ("date", STARTS[1]), ("last-day", "2027-03-13")];
    fields.extend(weekdays.iter().map(|&name| (name, "1")));
    staff.submit("/organiser/new", &fields).await;
    days_and_times(&it.get(&format!("/showtimes/{}", staff.path.split('/').nth(3).unwrap())).await)
}

#[tokio::test(start_paused = true)]
async fn each_time_repeats_on_its_ticked_weekdays() {
    assert_eq!(plan(&["weekday-5", "weekday-7-2"]).await, ["02T19:30", "05T19:30", "06T14:00", "07T14:00", "12T19:30"]);
}

#[tokio::test(start_paused = true)]
async fn time_without_ticks_repeats_on_its_own_weekday() {
    assert_eq!(plan(&["weekday-2"]).await, ["02T19:30", "06T14:00", "09T19:30", "13T14:00"]);
}

#[tokio::test(start_paused = true)]
async fn ticks_stay_with_their_date_when_the_form_is_shown_again() {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    staff.open("/organiser/new").await;
    let fields = [("date", STARTS[0]), ("date", ""), ("date", STARTS[1]), ("weekday-7-2", "1"), ("add", "1")];
    assert!(staff.submit("/organiser/new", &fields).await.contains(r#"name="weekday-7-1" value="1" checked"#));
}

#[tokio::test(start_paused = true)]
async fn api_takes_weekdays_for_each_time() {
    let it = open().await;
    let draft = json!({"draft": true, "eventId": it.body["eventId"], "startsAt": STARTS.map(|it| format!("{it}:00Z"))});
    let route = format!("POST /showtimes/{}/repeat", text(&it.ok("POST /showtimes", draft).await["showtimeId"]));
    let rule = json!({"weekdays": [5], "times": [{"time": "14:00", "weekdays": [7]}], "lastDay": "2027-03-09"});
    assert_eq!(days_and_times(&it.ok(&route, rule).await), ["02T19:30", "05T19:30", "06T14:00", "07T14:00"]);
}
