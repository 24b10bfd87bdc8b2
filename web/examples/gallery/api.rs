//! Samples of the API reference page.

use super::Change;
use super::sample::AnyPage;
use vestibule_web::{
    Frame,
    views::{ApiAnswer, ApiCall, ApiGroup, ApiMember, ApiPage, ApiProblem, ApiRule},
};

pub(super) fn all(add: &mut dyn FnMut(&str, AnyPage, Change<'_>)) {
    let here = |frame: &mut Frame| {
        frame.path = "/api/docs".to_owned();
        frame.organisation_name = None;
        frame.renew_after = None;
    };
    let member = |within: &str, name: &str, kind: &str, required| ApiMember {
        within: within.to_owned(),
        name: name.to_owned(),
        kind: kind.to_owned(),
        required,
        about: "What a member is called, such as `Stalls-C-12`.".to_owned(),
    };
    let problem =
        |status, code: &str| ApiProblem { status, code: code.to_owned(), about: "Somebody has them.".to_owned() };
    let members = vec![member("", "holdId", "text", true), member("total.", "amount", "whole number", false)];
    let call = ApiCall {
        id: "holdSeats".to_owned(),
        name: "Hold seats".to_owned(),
        method: "POST".to_owned(),
        path: "/api/v1/showtimes/{showtime}/holds".to_owned(),
        summary: "Keeps seats for a buyer for a while.".to_owned(),
        about: "Say what you want: `seats`, `best` or `area`.".to_owned(),
        who: "The owner of the resource".to_owned(),
        parameters: vec![member("", "showtime", "text", true)],
        bodies: vec![members.clone(), members.clone()],
        answers: vec![
            ApiAnswer {
                status: "201".to_owned(),
                about: "The hold".to_owned(),
                media: vec!["text/csv".to_owned()],
                bodies: vec![members.clone(), members],
            },
            ApiAnswer { status: "204".to_owned(), about: "Nothing".to_owned(), media: Vec::new(), bodies: Vec::new() },
        ],
        problems: vec![problem(409, "seats_unavailable")],
        example: "curl \"$HOST/api/v1/showtimes/showtime_13/holds\"".to_owned(),
    };
    let page = ApiPage {
        version: "0.2.0".to_owned(),
        rules: vec![ApiRule { name: "Tokens".to_owned(), about: "Send `Authorization: Bearer`.".to_owned() }],
        groups: vec![ApiGroup {
            id: "holds".to_owned(),
            name: "Holds".to_owned(),
            about: "Keep seats.".to_owned(),
            calls: vec![call],
        }],
        general: vec![problem(503, "overloaded")],
    };
    add("api", Box::new(page), &here);
}
