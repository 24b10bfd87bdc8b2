//! No page loses a form's error. These tests cover every sample of the gallery, and so every new form.

use super::{page, samples};
use crate::{Frame, Language, PageView, render_page, samples::Sample};
use minijinja::Value;
use serde_json::{Value as Json, json};

const SUMMARY: &str = "data-form-errors";

/// A sample whose view has been edited.
#[derive(PartialEq, serde::Serialize)]
#[serde(transparent)]
struct Edited {
    view: Json,
    #[serde(skip)]
    template: &'static str,
    #[serde(skip)]
    list: Option<Value>,
}

impl PageView for Edited {
    fn template(&self) -> &'static str {
        self.template
    }

    fn derived_list(&self, _path: &str) -> Option<Value> {
        self.list.clone()
    }
}

fn view_of(sample: &Sample) -> Json {
    serde_json::to_value(sample.page.to_value()).expect("a view is JSON")
}

/// The JSON pointer of each map of errors in a view, at any depth.
fn error_maps(value: &Json, pointer: &str) -> Vec<String> {
    let children: Vec<(String, &Json)> = match value {
        Json::Object(_) if pointer.ends_with("/wrong") => return vec![pointer.to_owned()],
        Json::Object(fields) => fields.iter().map(|(name, child)| (name.clone(), child)).collect(),
        Json::Array(items) => items.iter().enumerate().map(|(at, child)| (at.to_string(), child)).collect(),
        _ => Vec::new(),
    };
    children.into_iter().flat_map(|(name, child)| error_maps(child, &format!("{pointer}/{name}"))).collect()
}

#[test]
fn error_without_a_field_appears_above_every_form() {
    let mut count = 0;
    for sample in samples::all(Language::English) {
        for pointer in error_maps(&view_of(&sample), "") {
            let mut view = view_of(&sample);
            *view.pointer_mut(&pointer).expect("the map was just found") = json!({"no-such-field": "needed"});
            let list = sample.page.derived_list(&sample.frame.path);
            let html = render_page(&Edited { view, template: sample.page.template(), list }, &sample.frame);
            let html = html.unwrap_or_else(|error| panic!("{}: {error}", sample.name));
            let (_, summary) = html.split_once(SUMMARY).unwrap_or_else(|| panic!("{} loses {pointer}", sample.name));
            assert!(summary.starts_with("><p><strong>Please fill this in.</strong>"), "{}: {summary:.99}", sample.name);
            count += 1;
        }
    }
    assert!(count > 100, "only {count} forms were found");
}

#[test]
fn every_refused_form_shows_an_error() {
    for sample in samples::all(Language::English) {
        let before = page(&sample);
        let refused = page(&Sample { frame: Frame { is_refused: true, ..sample.frame.clone() }, ..sample.clone() });
        let has_own = ["role=\"alert\"", "class=\"error"].iter().any(|mark| before.contains(mark));
        assert!(has_own || refused.contains("We couldn’t accept this."), "{}", sample.name);
    }
}

#[test]
fn error_at_its_field_is_not_repeated_at_the_top() {
    // These errors are about the whole form.
    let is_fieldless = |name: &String| ["page", "dates", "days"].contains(&name.as_str());
    let mut repeated = Vec::new();
    for sample in samples::all(Language::English).iter().filter(|sample| !sample.frame.is_refused) {
        let view = view_of(sample);
        let maps = error_maps(&view, "");
        let mut fields = maps.iter().filter_map(|it| view.pointer(it)?.as_object()).flat_map(|map| map.keys());
        if page(sample).contains(SUMMARY) != fields.any(is_fieldless) {
            repeated.push(sample.name.clone());
        }
    }
    assert_eq!(repeated, [""; 0], "give each message the id `{{field}}-wrong`");
}
