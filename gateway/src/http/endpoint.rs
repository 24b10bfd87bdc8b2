//! Binds handlers to the API's endpoints. A handler whose bodies differ from its endpoint's does not compile.

use super::extract::{Body, DeferredBody, NoBody, OptionalBody};
use super::problem::Problem;
use super::responses::Reply;
use super::table::{ErasedHandler, guarded};
use crate::services::AppState;
use axum::Router;
use axum::extract::{FromRequestParts, Request};
use axum::routing::MethodFilter;
use std::sync::Arc;
use vestibule_api::endpoint::{Endpoint, Raw, Spec};

/// An endpoint and its handler.
pub(crate) struct ApiRoute {
    pub(crate) spec: &'static Spec,
    pub(crate) handler: ErasedHandler,
}

/// Makes a list of [`ApiRoute`]s from lines such as `LIST_EVENTS => events::list;`.
macro_rules! api_routes {
    ($($endpoint:ident => $handler:expr;)+) => {
        &[$($crate::http::endpoint::ApiRoute {
            spec: vestibule_api::endpoints::$endpoint.spec(),
            handler: $crate::http::table::ErasedHandler(|request, app| {
                let handler = $crate::http::endpoint::checked(&vestibule_api::endpoints::$endpoint, $handler);
                axum::handler::Handler::call(handler, request, app)
            }),
        }),+]
    };
}
pub(crate) use api_routes;

pub(crate) fn router(app: &Arc<AppState>, routes: &[ApiRoute]) -> Router<Arc<AppState>> {
    routes.iter().fold(Router::new(), |router, &ApiRoute { spec, handler }| {
        let method = match spec.right.method {
            "POST" => MethodFilter::POST,
            "PATCH" => MethodFilter::PATCH,
            "DELETE" => MethodFilter::DELETE,
            _ => MethodFilter::GET,
        };
        let route = axum::routing::on(method, handler);
        router.route(spec.right.path, guarded(app, spec.right.path, (spec.right.who, spec.scope), route))
    })
}

/// Returns the handler. It exists for its bound.
pub(crate) const fn checked<P, I, O, Arguments, H: Serves<I, O, Arguments>>(_: &Endpoint<P, I, O>, handler: H) -> H {
    handler
}

/// A handler that reads `Input` and responds with `Output`.
pub(crate) trait Serves<Input, Output, Arguments> {}

impl<O, F: FnOnce() -> Fut, Fut: Future<Output: Responds<O>>> Serves<(), O, ()> for F {}

macro_rules! impl_serves {
    ($($head:ident)*) => {
        impl<I, O, F, Fut, $($head,)* Last> Serves<I, O, ($($head,)* Last,)> for F
        where
            F: FnOnce($($head,)* Last) -> Fut,
            Last: Reads<I>,
            Fut: Future<Output: Responds<O>>,
        {
        }
    };
}

impl_serves!();
impl_serves!(A);
impl_serves!(A B);
impl_serves!(A B C);
impl_serves!(A B C D);
impl_serves!(A B C D E);
impl_serves!(A B C D E G);
impl_serves!(A B C D E G H);
impl_serves!(A B C D E G H J);

/// The last argument of a handler, which is the only one that can read the body.
#[diagnostic::on_unimplemented(message = "the endpoint takes `{Input}`, but its handler's last argument is `{Self}`")]
pub(crate) trait Reads<Input> {}

impl<T> Reads<T> for Body<T> {}
impl<T> Reads<T> for OptionalBody<T> {}
impl<T> Reads<T> for DeferredBody<T> {}
impl Reads<Raw> for Request {}
impl Reads<()> for NoBody {}
#[diagnostic::do_not_recommend]
impl<T: FromRequestParts<Arc<AppState>>> Reads<()> for T {}

/// The return type of a handler.
#[diagnostic::on_unimplemented(message = "the endpoint returns `{Output}`, but its handler returns `{Self}`")]
pub(crate) trait Responds<Output> {}

impl<T> Responds<T> for Reply<T> {}
impl<T> Responds<T> for Result<Reply<T>, Problem> {}
