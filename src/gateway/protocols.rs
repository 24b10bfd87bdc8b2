//! Mounts the gRPC and GraphQL APIs on a gateway's HTTP port.

use vestibule_dispatch::Dispatcher;
use vestibule_gateway::Gateway;

pub(crate) fn mount(gateway: Gateway) -> Gateway {
    let api = gateway.clone();
    let dispatcher = Dispatcher::new(gateway.router(), move || api.open_stream());
    let dispatcher = dispatcher.with_label_header(gateway.review_label_header());
    let gateway = gateway.with_protocol(vestibule_grpc::routes(&dispatcher), vestibule_grpc::render_problem);
    gateway.with_protocol(graphql::routes(&dispatcher), graphql::render_problem)
}

#[cfg(not(feature = "graphql"))]
use missing_graphql as graphql;
#[cfg(feature = "graphql")]
use vestibule_graphql as graphql;

/// Tells GraphQL clients that this build lacks the feature.
#[cfg(any(test, not(feature = "graphql")))]
mod missing_graphql {
    use axum::http::StatusCode;
    use axum::response::{IntoResponse, Response};
    use axum::routing::any;
    use axum::{Json, Router};
    use vestibule_dispatch::Dispatcher;

    pub(super) fn routes(_: &Dispatcher) -> Router {
        Router::new().route("/graphql", any(async || render_problem("", None)))
    }

    /// The missing feature matters more than any other problem of the request.
    pub(super) fn render_problem(_: &str, _: Option<u32>) -> Response {
        let message = "this build has no GraphQL API: build it with `--features graphql`, or use a release package";
        let body = serde_json::json!({"errors": [{"message": message, "extensions": {"code": "not_found"}}]});
        (StatusCode::NOT_FOUND, Json(body)).into_response()
    }

    #[cfg(test)]
    #[tokio::test]
    async fn response_names_the_feature() {
        use tower::ServiceExt;
        let request = axum::http::Request::post("/graphql").body(String::new()).expect("the request is valid");
        let Ok(response) = routes(&Dispatcher::new(Router::new(), || None)).oneshot(request).await;
        assert_eq!(response.status(), StatusCode::NOT_FOUND);
        let body = axum::body::to_bytes(response.into_body(), 1_000).await.expect("the body is short");
        assert!(String::from_utf8_lossy(&body).contains("--features graphql"), "{body:?}");
    }
}
