//! The permissions reference, from the roles' scopes and the gateway's route tables.

use super::source::members;
use super::{Page, code_list};
use vestibule_engine::MemberRole;
use vestibule_gateway::{Right, Scope, Scopes, Who, rights, route_permissions};

const CALLERS: [(Who, &str); 5] = [
    (Who::Anybody, "public"),
    (Who::Owner, "owner"),
    (Who::OwnerOrOrganisation, "owner or organisation"),
    (Who::Organisation, "organisation"),
    (Who::Admin, "operator"),
];

#[test]
fn page_is_current() {
    let mut page = Page::new("Permissions");
    page.text(
        "Each route names the callers that may use it. An organisation's member or API key also needs the route's \
         scope. [Security](../../SECURITY.md) describes the threat model.",
    );
    page.text("## Callers");
    page.table(["Caller", "Meaning"], CALLERS.map(|(who, name)| [name.to_owned(), variant_doc("enum Who", who)]));

    page.text("## Roles and scopes");
    let roles = MemberRole::ALL.map(|role| [format!("`{}`", role.as_str()), code_list(Scopes::of(role).names())]);
    page.table(["Role", "Scopes"], roles);
    let scopes = Scope::all().map(|scope| [format!("`{}`", scope.as_str()), variant_doc("enum Scope", scope)]);
    page.table(["Scope", "Meaning"], scopes);

    let mut routes = rights();
    routes.sort_by_key(|route| (route.path, route.method));
    for (heading, is_api) in [("## API routes", true), ("## Pages and other routes", false)] {
        page.text(heading);
        let rows = routes.iter().filter(|route| route.path.starts_with("/api/") == is_api).map(route_row);
        page.table(["Route", "Caller", "Scope", "Audit log action"], rows);
    }
    page.text("An organisation route without an action either changes nothing or is logged by the engine itself.");
    page.check("permissions.md");
}

fn route_row(&Right { method, path, who }: &Right) -> [String; 4] {
    let (_, caller) = CALLERS.into_iter().find(|(caller, _)| *caller == who).expect("CALLERS is complete");
    let permission = route_permissions().into_iter().find(|route| route.method == method && route.path == path);
    let scope = permission.map(|permission| permission.scope.as_str());
    let action = permission.and_then(|permission| permission.action);
    [format!("`{method} {path}`"), caller.to_owned(), code_list(scope), code_list(action)]
}

fn variant_doc(item: &str, variant: impl std::fmt::Debug) -> String {
    let name = format!("{variant:?}");
    members("api/src/rights.rs", item).into_iter().find(|member| member.name == name).expect("a variant").doc
}
