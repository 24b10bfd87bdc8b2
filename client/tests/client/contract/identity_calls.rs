//! Exercises the client's calls for accounts, teams, OAuth and entry rules, like `every_call`.

use super::comparison::{CallFn, Comparison};
use super::macros::{debug_result, define_calls, record_argument, with};
use std::cell::RefCell;
use std::collections::BTreeSet;
use time::OffsetDateTime;
use vestibule_client::*;

pub(super) async fn run_all(comparison: &mut Comparison<'_>) {
    let client = &comparison.client.clone();
    let arguments = &RefCell::new(BTreeSet::new());
    define_calls!($, comparison, client, arguments);
    let token = &Token::new("secret");
    let key = &client.new_key();
    let showtime = &ShowtimeId::from("showtime_1");
    let organisation = &OrganisationId::from("organisation_1");
    let email = "ann@example.org";
    let word = "a b&c";
    let text = || "a b&c".to_owned();
    let limit = Some(1);
    let cursor = Some("next");

    let account_change = &with!(AccountChange::default(), name: Some(text()), language: Some(text()),
        reminders: Some(true), messages: Some(true));
    calls! {
        register(email, word, word, Some(token), key);
        log_in(email, word, None, None, None, key);
        log_in(email, word, Some(word), Some(organisation), Some(token), key);
        log_in_by_link(word, Some(word), None, key);
        refresh_session(token, Some(organisation), key);
        log_out(token);
        request_link(email, LinkPurpose::SignIn);
        request_link(email, LinkPurpose::Reset);
        find_tickets(email);
        confirm_email(word, Some(word), None);
        reset_password(word, word);
        account(token);
        change_account(token, account_change);
        close_account(token);
        account_orders(token, true, limit, cursor);
        export_account(token);
        account_sessions(token);
        end_session(token, &SessionId::from("session_1"));
        resend_confirmation(token);
        set_password(token, word);
        request_email_change(token, email);
        confirm_email_change(token, word);
        reauthenticate(token, word);
        set_authenticator(token, word, word, key);
        remove_authenticator(token);
        memberships(token);
        accept_invitation(token, word);
        leave_organisation(token, organisation);
    }

    let member = &UserId::from("member_1");
    let api_key = &ApiKeyId::from("key_1");
    let new_key = &with!(NewApiKey::new(word, &["orders"], OffsetDateTime::UNIX_EPOCH),
        showtime_ids: vec![showtime.clone()], redirect_uris: vec![text()]);
    let organisation_change = &with!(OrganisationChange::default(), name: Some(text()), closed: Some(true));
    calls! {
        team(token, limit, cursor);
        member(token, member);
        change_member(token, member, MemberRole::Finance);
        remove_member(token, member);
        remove_member_keeping_keys(token, member);
        api_keys_created_by(token, member);
        sign_member_out(token, member);
        reset_member_second_factors(token, member);
        invite(token, email, MemberRole::Organizer, key);
        withdraw_invitation(token, &InvitationId::from("invitation_1"));
        add_api_key(token, new_key, key);
        api_keys(token, Some(true));
        ownerless_api_keys(token);
        api_key(token, api_key);
        confirm_api_key(token, api_key);
        remove_api_key(token, api_key);
        shop_buyer(token, word, Some(showtime));
        audit_log(token, Some(word), limit, cursor);
        retention(token);
        set_retention(token, Some(1));
        change_retention(token, Some(1));
        change_retention(token, None);
        address_records(token, email);
        erase_person(token, email);
        organisations(token, limit, cursor);
        organisation(token, organisation);
        add_organisation(token, word, key);
        change_organisation(token, organisation, organisation_change);
        invite_to(token, organisation, email, MemberRole::Admin, key);
        sign_account_out(token, email);
        reset_account_second_factors(token, email);
    }

    let sign_in = &with!(AuthorizationRequest::default(), client_id: text(), redirect_uri: text(), scope: text(),
        code_challenge: text(), state: Some(text()), nonce: Some(text()));
    let rules = &with!(EntryRulesChange::default(), admits: Some(Audience::Provider), provider: Some(text()),
        proof_of_work: Some(true));
    let codes = &[text()][..];
    let ids = &[InvitationCodeId::from("code_1")][..];
    calls! {
        openid_configuration();
        authorize(sign_in);
        authorize_by_form(sign_in);
        client_credentials_token(api_key, token, Some("orders"));
        exchange_code(api_key, token, word, word, word);
        user_info(token);
        entry_rules(showtime);
        entry_challenge(token, showtime);
        pass_entry(token, showtime, Some(word), Some(word));
        change_entry_rules(token, showtime, rules);
        add_invitation_codes(token, showtime, codes, 1, key);
        invitation_codes(token, showtime, limit, cursor);
        withdraw_invitation_codes(token, showtime, codes, ids);
        look_up_invitation_code(token, showtime, "7Q2M-X9AB-CDEF");
        release_invitation_code(token, showtime, "7Q2M-X9AB-CDEF");
        revoke_invitation_code(token, showtime, "7Q2M-X9AB-CDEF");
        shared_code(token, showtime);
        set_shared_code(token, showtime, Some("NEWSLETTER"), Some(500));
    }
    arguments.take().iter().for_each(|printed| comparison.argument(printed));
}
