//! Checks every request of every test: it sends one command, or its first command stores a job.
//!
//! `several-commands.txt` lists the exceptions. `just test` also fails if a mutating route never succeeded under this check.

use http::{Method, StatusCode};
use std::cell::RefCell;
use std::io::Write;
use std::sync::LazyLock;
use vestibule_api::rights::Right;
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, GetErasures, GetJobsFrom, GroupId, OrganisationId, ShardCommand,
    StateMachine, codec,
};

const EXCEPTIONS: &str = include_str!("../several-commands.txt");
/// Any request may be the first to need one of these, which then holds for the whole cluster.
const INITIALISATIONS: [&str; 3] = ["PutTokenKeys", "PutPassKeys", "FixAccountGroups"];

static ROUTES: LazyLock<Vec<Right>> = LazyLock::new(vestibule_gateway::rights);

tokio::task_local!(static COMMANDS: RefCell<Vec<String>>);

/// Whether a job or an erasure is unfinished. The commands that are sent meanwhile count as its steps.
pub fn has_job(directory: &Directory) -> bool {
    !directory.ask(GetJobsFrom(OrganisationId(0))).unwrap().is_empty()
        || !directory.ask(GetErasures(None, true)).unwrap().is_empty()
}

/// Records a command that took effect outside a job.
pub fn record(group: GroupId, envelope: &[u8]) {
    let text = match group {
        GroupId::DIRECTORY => format!("{:?}", codec::decode::<Envelope<DirectoryCommand>>(envelope).unwrap().command),
        _ => format!("{:?}", codec::decode::<Envelope<ShardCommand>>(envelope).unwrap().command),
    };
    let name = text
        .split(|letter: char| !letter.is_alphanumeric())
        .find(|word| !["Identity", "Staff"].contains(word))
        .unwrap();
    // Like the audit log, the time at which an API key was last used is no part of the change.
    // Outside a job, `FinishJob` changes nothing: a concurrent request has finished the same job.
    if !INITIALISATIONS.contains(&name) && !text.contains("UseKey(") && name != "FinishJob" {
        let _ = COMMANDS.try_with(|commands| commands.borrow_mut().push(name.to_owned()));
    }
}

/// Runs a request, and returns its commands too.
pub async fn track<T>(request: impl Future<Output = T>) -> (T, Vec<String>) {
    COMMANDS.scope(RefCell::default(), async { (request.await, COMMANDS.with(RefCell::take)) }).await
}

pub(super) fn route_of(method: &Method, path: &str) -> Option<String> {
    static SEGMENTS: LazyLock<Vec<Vec<&str>>> =
        LazyLock::new(|| ROUTES.iter().map(|route| route.path.split('/').collect()).collect());
    let given: Vec<&str> = path.split('/').collect();
    let matches = |wanted: &[&str]| {
        let has_wildcard = wanted.len() < given.len() && wanted.last() == Some(&"{*path}");
        (wanted.len() == given.len() || has_wildcard)
            && wanted.iter().zip(&given).all(|(one, other)| one == other || one.starts_with('{'))
    };
    let candidates = ROUTES.iter().zip(&*SEGMENTS);
    candidates
        .filter(|(route, wanted)| route.method == method.as_str() && matches(wanted))
        .min_by_key(|(route, _)| route.path.matches('{').count())
        .map(|(route, _)| format!("{method} {}", route.path))
}

/// Each listed route with the commands that it may combine.
fn exceptions() -> impl Iterator<Item = (&'static str, &'static str)> {
    EXCEPTIONS
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| line.split_once(": ").expect(line))
}

fn is_allowed(route: &str, commands: &[String]) -> bool {
    let is_listed =
        |name: &String| exceptions().any(|(listed, names)| listed == route && names.split(' ').any(|it| it == name));
    commands.len() <= 1 || commands.iter().all(is_listed)
}

pub fn check(method: &Method, path: &str, status: StatusCode, commands: &[String]) {
    let Some(route) = route_of(method, path) else { return };
    assert!(is_allowed(&route, commands), "{route} sends several commands without a job: {commands:?}");
    if !method.is_safe() && status.as_u16() < 400 {
        log(&format!("succeeded {route}\n"));
    }
}

/// Appends to the file that `just test` reads.
fn log(line: &str) {
    if let Some(path) = std::env::var_os("VESTIBULE_ROUTES_LOG") {
        std::fs::File::options().append(true).create(true).open(path).unwrap().write_all(line.as_bytes()).unwrap();
    }
}

#[test]
fn exceptions_name_routes_and_reasons() {
    let routes: Vec<_> = ROUTES.iter().map(|route| format!("{} {}", route.method, route.path)).collect();
    routes
        .iter()
        .filter(|route| !route.starts_with("GET ") && !route.starts_with("OPTIONS "))
        .for_each(|route| log(&format!("exists {route}\n")));
    exceptions().for_each(|(route, _)| assert!(routes.iter().any(|it| it == route), "{route} is no route"));
    EXCEPTIONS
        .split("\n\n")
        .for_each(|paragraph| assert!(paragraph.starts_with("# "), "no reason is given for {paragraph}"));
    assert!(!is_allowed("POST /api/v1/orders", &["CreateOrder".to_owned(), "SetLanguage".to_owned()]));
}
