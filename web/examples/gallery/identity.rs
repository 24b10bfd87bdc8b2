//! Sample pages for accounts, teams and sale entry rules.

use super::sample::{add_variant, copy_sample, find_name};
use super::{DAY, OPENING, Sample, moment, show};
use vestibule_web::views::{
    AccountView, AuditChange, AuditEntryRow, AuditSubject, CreatedKey, CurrentMember, EntryRequirements, Forms,
    IdentityPage, KeyRow, Listed, MemberIdentity, NewPasskey, Order, OrderState, OrganisationRow, OrganiserOrder,
    ProviderOption, QueuePage, RoleOption, ScopeOption, ShowtimeListPage, SignIn, Topic,
};

const STEPS: &str = "register forgotten mailed reset confirm confirm-password link move over failed taken closed invited \
    invited-new invited-known invited-other no-scope no-house authorize leaving vouched find found unsubscribe unsubscribed \
    move-password move-sign-in unverified former-member";
const SUCCESS_KEYS: &str =
    "saved removed mailed confirmed password signed-out proved left invited erased erasing nobody factors-reset";
const ERROR_KEYS: &str = "short long common credentials password code passkey often in-use last-way last-admin member exists full \
    no-mail has-shows name provider within-year showtimes months count codes invitation used entry network passwords-busy other-teams \
    mail-quota signed-out unverified registered no-room has-place";
const ACTIONS: &str = "invite withdraw join role remove leave sign-out add-key remove-key confirm-key retention close reopen venue event \
    draft publish tour round round-remove move prices cancel-show sale queue message block unblock code area readdress link resend refund transfer \
    cancel-order bank statement statement-undo reversal sync resolve-payment seller tax billing-address mail webhook entry erase \
    ticket-types promo-code promo-code-end other-dates phases entry-days correct-plan export-person code-revoke \
    notice-attendees message-entrants invitations credits credits-return credits-dismiss credits-reopen credits-erase credits-delete add-scanner confirm-scanner remove-scanner \
    branding room room-secret room-run room-delete reset-factors queue-open queue-pause queue-resume queue-close queue-wait \
    queue-message queue-message-off queue-beacon draft-delete mail-test mail-template message-attendees webhook-add \
    webhook-secret webhook-delete webhook-test webhook-resend own-refund resend-bank-details \
    complimentary void exchange exchange-waived counter-payment write-off undo-scan read-codes release-code \
    revoke-code shared-code exclude exclusion-undo readmit restore-turn export-entrants \
    role-change retention-change something-new";
/// The settings that [`CHANGES`] lacks.
const SETTINGS: &str = "method prequeue beacon claim session session-total hold-total payment-time limit-by-address \
    prevent-orphans accessible-hours capacity blocked admits bot-protection message phase-name \
    phase-starts phase-price entry-from entry-until entry-bands transfers-until transfer-days \
    returns-until returns-need-waitlist waitlist offer-time waitlist-early exemption-note name \
    condition enabled quota until tier percent-off amount-off unlocks uses excluded-types \
    cap ballot-turn review seller address tax-id prefix return-urls idle fail-open bind-address \
    renew-on-activity cross-site-cookie auto-admit open-ended title description category city \
    performers length-minutes local-length-minutes interval-minutes doors-minutes age-min \
    picture-text access behind-stage time-zone currency email phone returns consent-text \
    consent-text-de terms-url imprint-url privacy-url accessibility-url bic colour subject text \
    url events secret ordered per-second connections role retention copied-value more";
/// Each change as `action|field|before|after|label`.
const CHANGES: [&str; 28] = [
    "other-dates|copied||price:Stalls|",
    "prices|price|€48|€52.50|Stalls",
    "prices|price|€30|€32|",
    "move|starts|Fri 12 March 2027, 19:30|Fri 19 March 2027, 19:30|",
    "sale|opens||Mon 4 January 2027, 10:00|",
    "sale|closes|Fri 12 March 2027, 18:00||",
    "sale|hold|600|480|",
    "sale|per-order|8|6|",
    "sale|per-buyer|8|6|",
    "promo-code|promo-code||FRIENDS10|",
    "queue|rate|600|300|",
    "queue|active|500|250|",
    "refund|refund||€48|",
    "exclude|people||201|",
    "own-refund|refund||€12|",
    "transfer|payment||€96|",
    "exchange-waived|given-away||€60|",
    "exchange-waived|retained||€20|",
    "other-dates|copied||Returns|",
    "seller|counter-limit|100|200|",
    "seller|reduction-limit||20|",
    "sale|pass-terms||codes 48|",
    "shared-code|shared-code|***|***|",
    "shared-code|shared-code-orders||500|",
    "tax|tax-rate|7|19|",
    "bank|holder|Abbey Theatre|Abbey Theatre Ltd|",
    "bank|iban|DE89…3000|IE29…5678|",
    "something-new|something-new|1|2|",
];
const SCOPES: [&str; 15] = [
    "shows",
    "door",
    "orders",
    "money",
    "reports",
    "sales",
    "post",
    "audit",
    "privacy",
    "team",
    "buyers",
    "openid",
    "scan",
    "counter",
    "room-sessions",
];
const CHALLENGE: &str =
    r#"{"parameters":{"algorithm":"PBKDF2/SHA-256","cost":1,"keyLength":32,"keyPrefix":"0","nonce":"00","salt":"00"}}"#;
const ANN: (&str, &str) = ("email", "ann.byrne@example.org");

fn add<'a>(samples: &'a mut Vec<Sample>, name: &str, topic: Topic, values: &[(&str, &str)]) -> &'a mut Forms {
    let mut forms = Forms::default();
    forms.values.extend(values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())));
    let sample = copy_sample(samples, "home", &format!("identity-{name}"));
    if matches!(topic, Topic::Team { .. } | Topic::Keys { .. } | Topic::Log { .. } | Topic::Gate { .. }) {
        sample.frame.member = Some(current_member("admin", &SCOPES[..10]));
    }
    sample.frame.channels.mail = true;
    sample.frame.channels.mailbox = name == "mailed";
    sample.page = Box::new(IdentityPage { topic, forms, onward: "?next=%2Ftickets".to_owned() });
    &mut sample.view::<IdentityPage>().forms
}

fn current_member(role: &'static str, scopes: &[&'static str]) -> CurrentMember {
    CurrentMember { who: Some(MemberIdentity { name: "Ann Byrne".to_owned(), role }), scopes: scopes.to_vec() }
}

fn listed(name: &str, role: &'static str, is_marked: bool) -> Listed {
    let email = format!("{}@example.org", name.to_lowercase().replace(' ', "."));
    Listed {
        id: "1".to_owned(),
        name: name.to_owned(),
        email,
        role,
        at: Some(moment(OPENING)),
        is_marked,
        key_names: Vec::new(),
    }
}

fn providers() -> Vec<ProviderOption> {
    vec![ProviderOption { name: "github".to_owned(), label: "GitHub".to_owned() }]
}

fn audit_entry(action: &str) -> AuditEntryRow {
    let is_refund = action == "refund";
    AuditEntryRow {
        at: moment(OPENING),
        actor: ["person", "key", "operator"][action.len() % 3],
        name: "Ann Byrne".to_owned(),
        action: action.to_owned(),
        detail: vec![if action == "retention" { "24" } else { "Tom Kelly" }.to_owned(), "door".to_owned()],
        subjects: is_refund
            .then(|| AuditSubject { name: "order_13".to_owned(), url: Some("/organiser/orders/order_13".to_owned()) })
            .into_iter()
            .collect(),
        more: u64::from(is_refund),
        is_done: action != "bank",
        changes: audit_changes(action),
    }
}

fn audit_changes(action: &str) -> Vec<AuditChange> {
    let changes = CHANGES.iter().filter_map(|line| line.strip_prefix(action)?.strip_prefix('|')).map(|line| {
        let mut change = AuditChange::default();
        let mut parts = line.split('|').map(str::to_owned);
        for field in [&mut change.field, &mut change.before, &mut change.after, &mut change.label] {
            *field = parts.next().unwrap_or_default();
        }
        change.is_known = change.field != "something-new";
        change
    });
    let settings = SETTINGS.split(' ').map(|field| AuditChange {
        field: field.to_owned(),
        is_known: true,
        label: if field == "capacity" { "Standing" } else { "" }.to_owned(),
        before: "10".to_owned(),
        after: "20".to_owned(),
    });
    let mut changes: Vec<_> = changes.collect();
    if action == "something-new" {
        changes.extend(settings);
    }
    changes
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_account_pages(samples);
    add_team_pages(samples);
    add_entry_rule_pages(samples);
}

fn add_account_pages(samples: &mut Vec<Sample>) {
    let form_values = [ANN, ("house", "Abbey Theatre"), ("role", "door"), ("program", "Shop"), ("url", "#on")];
    for step in STEPS.split(' ') {
        add(samples, step, Topic::Step { step }, &form_values);
    }
    add(samples, "link-requested", Topic::Step { step: "mailed" }, &[ANN]);
    add(samples, "found-incomplete", Topic::Step { step: "found" }, &[ANN, ("incomplete", "1")]);
    let sign_in = || Topic::SignIn { challenge: "AAAA".to_owned(), providers: providers() };
    add(samples, "sign-in", sign_in(), &[]);
    for done in SUCCESS_KEYS.split(' ') {
        add(samples, &format!("done-{done}"), sign_in(), &[]).done = Some(done.to_owned());
    }
    for why in ERROR_KEYS.split(' ') {
        let field = if why == "credentials" { "page" } else { "password" };
        add(samples, &format!("wrong-{why}"), sign_in(), &[ANN]).wrong.insert(field.to_owned(), why);
    }
    for (level, name) in ["again", "password", "passkey", "app"].into_iter().enumerate() {
        let challenge = (level > 1).then(|| "AAAA".to_owned());
        let topic = Topic::Verify { has_factor: level > 1, has_app: level > 2, has_password: level > 0, challenge };
        add(samples, &format!("verify-{name}"), topic, &[]);
    }
    let secret = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP".to_owned();
    let address = format!("otpauth://totp/tickets.example:ann?secret={secret}");
    add(samples, "authenticator", Topic::Authenticator { address, secret }, &[]);
    add(samples, "factor", Topic::Factor { passkey: NewPasskey::default() }, &[]);
    add(samples, "recovery", Topic::Recovery { codes: vec!["K7QM-2XPD-9RTW-4HNB".to_owned(); 10] }, &form_values);
    let organisations = vec![listed("Abbey Theatre", "admin", false), listed("The Gate", "finance", false)];
    add(samples, "work", Topic::Work { organisations: organisations.clone() }, &[]);
    let full = AccountView {
        email: Some(ANN.1.to_owned()),
        is_confirmed: true,
        new_email: Some("ann@example.net".to_owned()),
        has_password: true,
        has_app: true,
        recovery: 9,
        passkey: Some(NewPasskey::default()),
        organisations,
        passkeys: vec![listed("Safari, iPhone", "", false)],
        providers: vec![listed("GitHub", "", true), listed("University", "", false)],
        sessions: vec![listed("Firefox, Linux", "", true), listed("Safari, iPhone", "", false), listed("", "", false)],
    };
    add(samples, "account", Topic::Account(Box::new(full)), &[("name", "Ann Byrne"), ("reminders", "1")]);
    let unverified = AccountView { email: Some(ANN.1.to_owned()), has_password: true, ..AccountView::default() };
    add(samples, "account-unverified", Topic::Account(Box::new(unverified)), &[]);
    add(samples, "refused", sign_in(), &[]);
    samples.last_mut().expect("it was just added").frame.is_refused = true;
    let linked = AccountView { email: Some(ANN.1.to_owned()), is_confirmed: true, ..AccountView::default() };
    add(samples, "account-linked", Topic::Account(Box::new(linked.clone())), &[]);
    add(samples, "account-password", Topic::Account(Box::new(AccountView { has_password: true, ..linked })), &[]);
    add(samples, "closed-emailed", Topic::Step { step: "closed" }, &[("emailed", "1")]);
    let orders = [("1-0013".to_owned(), "/orders/order_13".to_owned())].into();
    add(samples, "close-unpaid", Topic::CloseUnpaid { orders }, &[]);
    let unpaid = find_name(samples, |it: &Order| matches!(it.state, OrderState::ToPay { .. }) && it.awaited.is_none());
    add_variant(samples, &unpaid, "by-link").view::<Order>().by_link = true;
    add(samples, "account-bare", Topic::Account(Box::default()), &[]);
}

fn add_team_pages(samples: &mut Vec<Sample>) {
    let roles = [("door", 1..2), ("staff", 1..3), ("finance", 2..5), ("organizer", 1..8), ("admin", 1..10)];
    let roles = roles.map(|(role, scopes)| RoleOption { name: role, scopes: SCOPES[scopes].to_vec() }).to_vec();
    let members = vec![listed("Ann Byrne", "admin", true), listed("Tom Kelly", "door", false)];
    let invitations = vec![listed("Maeve Walsh", "staff", false)];
    add(samples, "team", Topic::Team { members, invitations, roles: roles.clone() }, &[]);
    add(samples, "team-none", Topic::Team { members: Vec::new(), invitations: Vec::new(), roles }, &[]);
    let key = |used_at| KeyRow {
        review: None,
        id: "key_13".to_owned(),
        name: "Shop".to_owned(),
        scopes: vec!["shows", "buyers"],
        bounds: vec!["showtime_13".to_owned()],
        ends_at: moment(OPENING + 90 * DAY),
        used_at,
    };
    let keys = vec![key(None), key(Some(moment(OPENING)))];
    let scopes = SCOPES.map(|scope| ScopeOption { name: scope, is_selected: false }).to_vec();
    let made = Some(CreatedKey { id: "key_13".to_owned(), secret: format!("vst_{}", "k7Qm2".repeat(14)) });
    add(samples, "keys", Topic::Keys { keys, scopes: scopes.clone(), made, suspended_keys: Vec::new() }, &[]);
    let unknown = KeyRow { id: "key_14".to_owned(), review: Some("unknown"), ..key(None) };
    let keys = vec![key(None), unknown, KeyRow { id: "key_15".to_owned(), review: Some("former"), ..key(None) }];
    add(
        samples,
        "keys-suspended",
        Topic::Keys { keys, scopes: scopes.clone(), made: None, suspended_keys: vec!["key_13".to_owned()] },
        &[],
    );
    add(samples, "keys-none", Topic::Keys { keys: Vec::new(), scopes, made: None, suspended_keys: Vec::new() }, &[]);
    let unlimited = AuditEntryRow { detail: vec!["0".to_owned()], ..audit_entry("retention") };
    let by_scanner = AuditEntryRow { actor: "scanner", name: "North".to_owned(), ..audit_entry("undo-scan") };
    let audit_entries = ACTIONS.split(' ').map(audit_entry).chain([unlimited, by_scanner]).collect();
    let older = Some("/organiser/log?before=7".to_owned());
    let log =
        Topic::Log { audit_entries, older, time_zone: "Europe/Dublin".to_owned(), url: "/organiser/log?".to_owned() };
    add(samples, "log", log, &[]);
    add(
        samples,
        "log-no-match",
        Topic::Log { audit_entries: Vec::new(), older: None, time_zone: String::new(), url: String::new() },
        &[("user", "Tom")],
    );
    add(
        samples,
        "log-none",
        Topic::Log { audit_entries: Vec::new(), older: None, time_zone: String::new(), url: String::new() },
        &[],
    );
    add(
        samples,
        "privacy",
        Topic::Privacy { asks: false, order_numbers: None, records: Vec::new(), related_addresses: Vec::new() },
        &[("months", "24")],
    );
    add(
        samples,
        "privacy-asks",
        Topic::Privacy { asks: true, order_numbers: None, records: Vec::new(), related_addresses: Vec::new() },
        &[ANN],
    );
    let organisation = |name: &str, members| OrganisationRow {
        id: format!("org_{members}"),
        name: name.to_owned(),
        members,
        is_closed: members == 0,
    };
    let organisations = vec![organisation("Abbey Theatre", 7), organisation("The Gate", 0)];
    add(samples, "organisations", Topic::Organisations { organisations }, &[("id", "org_7")]);
    add(samples, "organisations-none", Topic::Organisations { organisations: Vec::new() }, &[]);
    let operator = copy_sample(samples, "home", "identity-operator");
    operator.page = Box::new(SignIn { code: None, over: false, site_url: String::new() });
    operator.frame.path = "/cluster".to_owned();
    let order = add_variant(samples, "office-order", "box-office");
    order.frame.member = Some(current_member("staff", &SCOPES[..3]));
    order.view::<OrganiserOrder>().audit_entries = vec![audit_entry("refund"), audit_entry("deadline")];
    let list = find_name(samples, |it: &ShowtimeListPage| !it.rows.is_empty());
    copy_sample(samples, &list, "identity-door").frame.member = Some(current_member("door", &SCOPES[..2]));
}

fn add_entry_rule_pages(samples: &mut Vec<Sample>) {
    let made = vec!["K7QM-2XPD-9RTW".to_owned(); 3];
    let gate = Topic::Gate {
        show: show(),
        providers: providers(),
        codes: 200,
        used: 31,
        made,
        imported_count: None,
        site_url: String::new(),
    };
    add(samples, "gate", gate, &[("admits", "confirmed")]);
    let asks = |admits| EntryRequirements { admits, provider: "GitHub".to_owned(), needs_work: admits == "invited" };
    let cases = [
        ("confirmed", "sign-in"),
        ("confirmed", "confirm"),
        ("provider", "provider"),
        ("provider", "link"),
        ("shop", "shop"),
        ("invited", "code"),
    ];
    for (admits, name) in cases {
        let lacks = (name != "code").then_some(name);
        let challenge = Some(CHALLENGE.to_owned());
        let topic =
            Topic::Entry { show: show(), asks: asks(admits), lacks, challenge, terms: None, follows_entry: false };
        add(samples, &format!("entry-{name}"), topic, &[("url", "/account/with/github")]);
    }
    add_variant(samples, "queue-outside", "gate").view::<QueuePage>().hints.entry_requirements =
        Some(asks("confirmed"));
    add_variant(samples, "queue-before", "gate").view::<QueuePage>().hints.entry_requirements = Some(asks("confirmed"));
}
