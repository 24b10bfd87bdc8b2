//! Adds the scope that each operation requires, as the gateway's route table defines it.

use crate::rights::RoutePermission;
use serde_json::Value;
use utoipa::openapi::OpenApi;

/// Sets `x-scope` on the operations of these routes, and names the scope in their `x-who`.
pub fn add_scopes(document: &mut OpenApi, permissions: impl IntoIterator<Item = RoutePermission>) {
    for RoutePermission { method, path, scope, .. } in permissions {
        let operation = document.paths.paths.get_mut(path).and_then(|item| match method {
            "POST" => item.post.as_mut(),
            "PATCH" => item.patch.as_mut(),
            "DELETE" => item.delete.as_mut(),
            _ => item.get.as_mut(),
        });
        let Some(extensions) = operation.and_then(|operation| operation.extensions.as_mut()) else { continue };
        if let Some(Value::String(who)) = extensions.get_mut("x-who") {
            *who = who.replace("the required scope", &format!("the scope `{}`", scope.as_str()));
        }
        extensions.insert("x-scope".to_owned(), scope.as_str().into());
    }
}
