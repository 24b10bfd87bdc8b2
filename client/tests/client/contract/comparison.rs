//! Finds the differences between the client's calls and the OpenAPI document.
//!
//! A response field counts as *covered* if some call fails when the field has the wrong type. A catch-all `Value` or
//! `extra` therefore does not count.

use super::recorder::Recorder;
use super::schema::{ExampleValue, Schema, list};
use bytes::Bytes;
use futures::future::LocalBoxFuture;
use http::{Request, StatusCode};
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use vestibule_client::{Client, Error, Settings};

const JSON: &str = "application/json";

/// Makes one call and returns its result formatted with `{:#?}`.
pub(super) type CallFn<'a> = &'a dyn Fn() -> LocalBoxFuture<'a, Result<String, Error>>;

pub(super) struct Comparison<'a> {
    pub(super) client: Client,
    document: &'a Value,
    recorder: Recorder,
    /// The names of the client methods that were called.
    called: BTreeSet<&'static str>,
    differences: BTreeSet<String>,
    /// Everything that the client must cover. Each item is stored as the message to report if no call covers it.
    required: BTreeSet<String>,
    covered: BTreeSet<String>,
}

impl<'a> Comparison<'a> {
    pub(super) async fn new(document: &'a Value) -> Self {
        let (recorder, url) = Recorder::start().await;
        let client = Client::new([url], Settings { attempts_max: 1, ..Settings::default() }, 1).unwrap();
        let wanted = operations(document).map(|(_, _, operation)| format!("no call for {}", id(operation))).collect();
        Self {
            client,
            document,
            recorder,
            called: Default::default(),
            differences: Default::default(),
            required: wanted,
            covered: Default::default(),
        }
    }

    /// Compares one call of the client with the document.
    pub(super) async fn call(&mut self, name: &'static str, make: CallFn<'_>) {
        let is_first_call = self.called.is_empty();
        self.called.insert(name);
        let _ = self.call_with_response(make, StatusCode::OK, &Value::Null).await;
        let request = self.recorder.take_request();
        let Some((_, _, operation)) = operations(self.document).find(|(method, path, _)| {
            request.method().as_str().eq_ignore_ascii_case(method) && matches_template(path, request.uri().path())
        }) else {
            self.differences.insert(format!("{name} is not described"));
            return;
        };
        self.covered.insert(format!("no call for {}", id(operation)));
        if let Err(why) = self.check_parameters(operation, &request).and(self.check_body(operation, &request)) {
            self.differences.insert(format!("{name} is refused: {why}"));
        }
        for (status, response) in operation["responses"].as_object().unwrap() {
            if status.starts_with('2') {
                self.check_response(name, make, operation, status.parse().unwrap(), &response["content"]).await;
            } else if status == "default" && is_first_call {
                // All calls parse error responses in the same way.
                let schema = self.schema(&response["content"]["application/problem+json"], "Problem");
                if let Err(why) = self.check_variations(make, StatusCode::CONFLICT, &schema).await {
                    self.differences.insert(format!("{name} cannot read a problem: {why}"));
                }
            }
        }
    }

    /// Records an argument of a call, in order to detect fields that are never set. Such fields are never sent, so they
    /// would go unchecked.
    pub(super) fn argument(&mut self, printed: &str) {
        for (field, is_set) in fields(printed) {
            self.require_coverage(format!("{field} is never set in every_call.rs"), is_set);
        }
    }

    /// Returns all differences. A method in `calls` that was never called also counts as a difference.
    pub(super) fn finish(mut self, calls: &[String]) -> BTreeSet<String> {
        assert!(
            self.called.iter().all(|made| calls.iter().any(|call| call == made)),
            "calls are not found in the source"
        );
        let left_out = calls.iter().filter(|call| !self.called.contains(call.as_str()));
        self.differences.extend(left_out.map(|call| format!("{call} is missing from every_call.rs")));
        self.differences.extend(self.required.difference(&self.covered).cloned());
        self.differences
    }

    /// Checks the query and the headers of a request.
    fn check_parameters(&mut self, operation: &'a Value, request: &Request<Bytes>) -> Result<(), String> {
        let query = request.uri().query().into_iter().flat_map(|query| query.split('&'));
        let query = query.map(|pair| pair.split_once('=').unwrap());
        let query = query.map(|(name, text)| ("query", name, percent_decode_str(text).decode_utf8_lossy()));
        let general = ["accept", "authorization", "content-length", "content-type", "host"];
        let upgrade = ["connection", "upgrade", "sec-websocket-key", "sec-websocket-version"];
        let headers = request.headers().iter().filter(|(name, _)| !general.contains(&name.as_str()));
        let headers = headers.filter(|(name, _)| !upgrade.contains(&name.as_str()));
        let headers = headers.map(|(name, text)| ("header", name.as_str(), text.to_str().unwrap().into()));
        let mut sent: Vec<_> = query.chain(headers).collect();

        for parameter in list(&operation["parameters"]).iter().filter(|parameter| parameter["in"] != "path") {
            let name = parameter["name"].as_str().unwrap();
            let position = sent.iter().position(|&(place, sent, _)| {
                parameter["in"] == place && (sent == name || place == "header" && sent.eq_ignore_ascii_case(name))
            });
            self.require_coverage(format!("{} never gets {name}", id(operation)), position.is_some());
            if let Some(position) = position {
                let (_, _, text) = sent.remove(position);
                let schema = self.schema(parameter, name);
                schema.validate(&json!(text)).or_else(|why| schema.validate(&text.parse().map_err(|_| why)?))?;
            } else if parameter["required"] == true {
                return Err(format!("{name} is missing"));
            }
        }
        if !list(&operation["security"]).is_empty() && !request.headers().contains_key("authorization") {
            return Err("the token is missing".to_owned());
        }
        sent.first().map_or(Ok(()), |(_, name, _)| Err(format!("there is no parameter {name}")))
    }

    /// Checks the body of a request.
    fn check_body(&mut self, operation: &'a Value, request: &Request<Bytes>) -> Result<(), String> {
        let described = &operation["requestBody"];
        let never_sent = |name| format!("{name} is never sent");
        let schema = self.schema(&described["content"][JSON], id(operation));
        self.required.extend(schema.member_names().into_iter().map(never_sent));
        match request.headers().get("content-type").map(|media| media.to_str().unwrap()) {
            None if described["required"] == true => return Err("the body is missing".to_owned()),
            Some(media) if described["content"][media].is_null() => return Err(format!("it takes no {media}")),
            Some(JSON) => {
                let sent = schema.validate(&serde_json::from_slice(request.body()).unwrap())?;
                self.covered.extend(sent.into_iter().map(never_sent));
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks that a call can parse a documented response. If there are alternative schemas, the call must parse at
    /// least one.
    async fn check_response(
        &mut self,
        name: &str,
        make: CallFn<'_>,
        operation: &Value,
        status: StatusCode,
        content: &'a Value,
    ) {
        if content.as_object().is_some_and(|content| content.keys().any(|media| media.ends_with("+json"))) {
            self.differences.insert(format!("{} is never asked for another JSON form", id(operation)));
        }
        let mut results = Vec::new();
        if content[JSON].is_null() {
            results.push(self.call_with_response(make, status, &Value::Null).await.map(drop));
        } else {
            for form in self.schema(&content[JSON], id(operation)).non_null_alternatives() {
                results.push(self.check_variations(make, status, &form).await);
            }
        }
        if let (false, Err(why)) = (results.iter().any(Result::is_ok), &results[0]) {
            self.differences.insert(format!("{name} cannot read its answer: {why}"));
        }
    }

    /// Runs a call against a response that has every field, then against each variation that changes a single value.
    async fn check_variations(
        &mut self,
        make: CallFn<'_>,
        status: StatusCode,
        schema: &Schema<'_>,
    ) -> Result<(), String> {
        let (full, examples) = schema.example();
        self.required.extend(examples.iter().map(|example| format!("{} is not known", example.name)));
        let read = self.call_with_response(make, status, &full).await?;
        let result = read.split(|letter: char| !letter.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or("()");
        // The example has no empty values, so an empty field in the result means that the client did not parse that
        // field.
        let empty = fields(&read).into_iter().filter(|(_, is_set)| !is_set);
        self.differences.extend(empty.map(|(field, _)| format!("{field} is not described")));

        for ExampleValue { pointer, name, is_optional, is_nullable, is_free_form: is_open, values } in examples {
            let with = |value| with_value_at(&full, &pointer, value);
            // A free-form object has no fields to check, so it is covered if a change shows in the result.
            let wrong = if is_open { json!({"changed": 1}) } else { wrong_type(full.pointer(&pointer).unwrap()) };
            let is_known = match self.call_with_response(make, status, &with(Some(wrong))).await {
                Ok(other) => is_open && other != read,
                Err(_) => true,
            };
            self.require_coverage(format!("{name} is not known"), is_known);
            if !is_known {
                continue;
            }
            let absent = is_optional.then_some(None);
            let null = is_nullable.then_some(Some(Value::Null));
            for value in absent.into_iter().chain(null).chain(values.iter().cloned().map(Some)) {
                let shown = value.as_ref().map_or("absent".to_owned(), Value::to_string);
                match self.call_with_response(make, status, &with(value)).await {
                    Ok(read) => {
                        self.require_coverage(format!("{name} is not known as {shown}"), !read.contains("Unknown"))
                    }
                    Err(_) => drop(self.differences.insert(format!("{result} fails if {name} is {shown}"))),
                }
            }
        }
        Ok(())
    }

    /// The call's parsed result for this response, or its parse error.
    async fn call_with_response(&self, make: CallFn<'_>, status: StatusCode, body: &Value) -> Result<String, String> {
        self.recorder.set_response(status, body);
        match make().await {
            Ok(read) => Ok(read),
            Err(Error::Refused(problem)) => Ok(format!("{problem:#?}")),
            Err(Error::Malformed { reason, .. }) => Err(reason),
            Err(Error::OutcomeUnknown { last }) if matches!(*last, Error::Malformed { .. }) => Err(last.to_string()),
            Err(error) => panic!("{error}"),
        }
    }

    fn require_coverage(&mut self, difference: String, is_covered: bool) {
        if is_covered { &mut self.covered } else { &mut self.required }.insert(difference);
    }

    /// The schema of a parameter, or of one form of a body.
    fn schema(&self, of: &'a Value, name: &str) -> Schema<'a> {
        Schema::new(self.document, &of["schema"], name)
    }
}

/// The method, the path and the description of every call in the document.
fn operations(document: &Value) -> impl Iterator<Item = (&String, &String, &Value)> {
    let paths = document["paths"].as_object().unwrap().iter();
    paths
        .flat_map(|(path, methods)| methods.as_object().unwrap().iter().map(move |(method, call)| (method, path, call)))
}

fn id(operation: &Value) -> &str {
    operation["operationId"].as_str().unwrap()
}

/// Whether a path matches a template. `every_call` uses `hold_1` for `{hold}`, so misplaced ids do not match.
fn matches_template(template: &str, path: &str) -> bool {
    let fits = |(wanted, part): (&str, &str)| match wanted.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
        Some("id") => part.parse::<u64>().is_ok(),
        Some(name) => part == format!("{name}_1"),
        None => part == wanted,
    };
    template.split('/').count() == path.split('/').count() && template.split('/').zip(path.split('/')).all(fits)
}

/// The fields in `{:#?}` output, such as `Hold::seats`, and whether each has a non-default value.
fn fields(printed: &str) -> Vec<(String, bool)> {
    let mut fields = Vec::new();
    let mut types = Vec::new();
    for line in printed.lines().map(str::trim) {
        if let Some((field, value)) = line.split_once(": ").filter(|_| !line.starts_with('"')) {
            let is_empty = ["None,", "Null,", "[],", "{},", "\"\",", "0,", "false,"].contains(&value);
            fields.push((format!("{}::{field}", types.last().unwrap()), !is_empty));
        }
        if let Some(before) = line.strip_suffix('{') {
            types.push(before.split_whitespace().last().unwrap_or_default());
        } else if line.starts_with('}') {
            types.pop();
        }
    }
    fields
}

fn wrong_type(value: &Value) -> Value {
    if value.is_boolean() { json!(1) } else { json!(true) }
}

/// A copy of `full` with the value at `pointer` replaced or removed.
fn with_value_at(full: &Value, pointer: &str, value: Option<Value>) -> Value {
    let mut copy = full.clone();
    if let Some(value) = value {
        *copy.pointer_mut(pointer).unwrap() = value;
    } else {
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        copy.pointer_mut(parent).unwrap().as_object_mut().unwrap().remove(key);
    }
    copy
}
