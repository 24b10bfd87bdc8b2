//! No role's pages offer a link or a form that the role may not use.

use crate::support::notifications::RelayFixture;
use std::collections::BTreeSet;
use vestibule_engine::MemberRole;
use vestibule_gateway::{Scope, Scopes, route_permissions};

/// The value of an attribute in a tag, unescaped and without a fragment.
fn attribute(tag: &str, name: &str) -> Option<String> {
    let value = tag.split_once(&format!(" {name}=\""))?.1.split('"').next()?;
    Some(value.replace("&#x2f;", "/").replace("&amp;", "&").split('#').next()?.to_owned())
}

/// The pattern of the organisation route that serves a URL, and the scope that it needs.
fn route_of(method: &str, url: &str) -> Option<(&'static str, Scope)> {
    let parts: Vec<_> = url.split('?').next()?.split('/').collect();
    let matching = route_permissions().into_iter().filter(|route| {
        let is_same = |(pattern, part): (&str, &&str)| pattern.starts_with('{') || pattern == *part;
        route.method == method
            && route.path.split('/').count() == parts.len()
            && route.path.split('/').zip(&parts).all(is_same)
    });
    matching.min_by_key(|route| route.path.matches('{').count()).map(|route| (route.path, route.scope))
}

#[tokio::test(start_paused = true)]
async fn every_link_and_form_is_allowed_for_the_role_that_sees_it() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let mut members = Vec::new();
    for role in [MemberRole::Door, MemberRole::Staff, MemberRole::Finance, MemberRole::Organizer] {
        members.push((role, fixture.member(&format!("{}@theatre.example", role.as_str()), role.as_str()).await));
    }
    fixture.offer_transfers(7).await;
    fixture.choose_transfer(&fixture.order("A-2").await).await;
    let mut forbidden = BTreeSet::new();
    for (role, member) in members {
        let name = role.as_str();
        let scopes = Scopes::of(role);
        let mut pending = vec!["/organiser".to_owned()];
        let mut seen = BTreeSet::new();
        while let Some(url) = pending.pop() {
            let page = fixture.world.plain("GET", &url).token(&member.token).header("accept", "text/html").send().await;
            assert!(page.status.as_u16() < 400, "{name}: {url} answers {}", page.status);
            for tag in String::from_utf8_lossy(&page.body).split('<').filter_map(|rest| rest.split('>').next()) {
                let is_post = tag.contains("method=\"post\"") || tag.contains(" formaction=");
                let method = if is_post { "POST" } else { "GET" };
                let target = ["href", "action", "formaction", "src"].into_iter().find_map(|it| attribute(tag, it));
                let Some(target) = target else { continue };
                let Some((route, scope)) = route_of(method, &target) else { continue };
                let path = target.split('?').next().unwrap().to_owned();
                if !scopes.has(scope) {
                    forbidden.insert(format!("{name}: {url} offers {method} {route}"));
                } else if tag.starts_with("a ") && !route.contains("{kind}") && seen.insert(path) {
                    pending.push(target);
                }
            }
        }
        assert!(seen.iter().any(|path| path.contains(&fixture.showtime)), "{name} reached only {seen:?}");
    }
    assert!(forbidden.is_empty(), "{forbidden:#?}");
}
