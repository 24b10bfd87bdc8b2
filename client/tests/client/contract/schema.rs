//! Validates requests against the OpenAPI schemas, and generates example responses from them.
//!
//! A field is identified by schema and field name: `Order.email`.

use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

/// A schema of the document, with its name.
#[derive(Clone)]
pub(super) struct Schema<'a> {
    document: &'a Value,
    json: &'a Value,
    name: String,
}

/// A value in an example: an object field, an array item or a map entry.
pub(super) struct ExampleValue {
    /// The value's location in the example, as a JSON pointer.
    pub(super) pointer: String,
    pub(super) name: String,
    pub(super) is_optional: bool,
    pub(super) is_nullable: bool,
    /// Whether the value is a free-form object.
    pub(super) is_free_form: bool,
    /// The allowed values, for an enum.
    pub(super) values: Vec<Value>,
}

impl<'a> Schema<'a> {
    /// Resolves a `$ref`, if there is one. `name` is the fallback name for an inline schema.
    pub(super) fn new(document: &'a Value, json: &'a Value, name: &str) -> Self {
        assert!(json["allOf"].is_null(), "{name}: this test does not read allOf");
        match json["$ref"].as_str() {
            Some(to) => Self::new(document, document.pointer(&to[1..]).unwrap(), to.rsplit('/').next().unwrap()),
            None => Self { document, json, name: name.to_owned() },
        }
    }

    /// The alternative schemas, excluding `null`.
    pub(super) fn non_null_alternatives(&self) -> Vec<Self> {
        if self.alternatives().is_empty() {
            return vec![self.clone()];
        }
        self.alternatives()
            .iter()
            .filter(|form| form.types() != ["null"])
            .flat_map(Self::non_null_alternatives)
            .collect()
    }

    /// The names of all fields, at any depth.
    pub(super) fn member_names(&self) -> BTreeSet<String> {
        let mut names: BTreeSet<_> = self.members().map(|(key, _)| self.name_of(key)).collect();
        let inner = self.members().map(|(_, member)| member).chain(self.item()).chain(self.alternatives());
        names.extend(inner.flat_map(|schema| schema.member_names()));
        names
    }

    /// Validates a value, ignoring `pattern`. Returns the names of the fields that it sets.
    pub(super) fn validate(&self, value: &Value) -> Result<BTreeSet<String>, String> {
        if !self.alternatives().is_empty() {
            let (fit, unfit): (Vec<_>, Vec<_>) =
                self.alternatives().iter().map(|form| form.validate(value)).partition(Result::is_ok);
            if fit.is_empty() {
                return Err(unfit.into_iter().filter_map(Result::err).collect::<Vec<_>>().join(", and "));
            }
            return Ok(fit.into_iter().flatten().flatten().collect());
        }
        if !self.allows(value) {
            return Err(format!("{} cannot be {value}", self.name));
        }
        let mut set = BTreeSet::new();
        for item in list(value) {
            set.extend(self.item().unwrap().validate(item)?);
        }
        let Some(object) = value.as_object().filter(|_| !self.is_free_form()) else { return Ok(set) };
        if let Some((key, _)) = self.members().find(|(key, _)| self.requires(key) && !object.contains_key(*key)) {
            return Err(format!("{} is missing", self.name_of(key)));
        }
        for (key, value) in object {
            let member = self.members().find(|(known, _)| *known == key).map(|(_, member)| member);
            let member = member.or_else(|| self.item()).ok_or(format!("there is no {}", self.name_of(key)))?;
            set.extend(member.validate(value)?);
            set.extend((!value.is_null()).then(|| self.name_of(key)));
        }
        Ok(set)
    }

    /// An example with every field, and the locations of all its values. No value is `null`, empty, zero or `false`.
    pub(super) fn example(&self) -> (Value, Vec<ExampleValue>) {
        let mut locations = Vec::new();
        (self.fill("", &mut locations), locations)
    }

    fn fill(&self, pointer: &str, locations: &mut Vec<ExampleValue>) -> Value {
        let mut inner = |key: &str, name: String, schema: Self, is_optional| {
            let [form] = &schema.non_null_alternatives()[..] else {
                panic!("{name}: this test reads only one form of a member")
            };
            let pointer = format!("{pointer}/{key}");
            let value = form.fill(&pointer, locations);
            let is_nullable = schema.validate(&Value::Null).is_ok();
            let values = list(&form.json["enum"]).to_vec();
            locations.push(ExampleValue {
                pointer,
                name,
                is_optional,
                is_nullable,
                is_free_form: form.is_free_form(),
                values,
            });
            value
        };
        match (self.types().into_iter().find(|&name| name != "null"), self.json["format"].as_str()) {
            _ if self.json["enum"].is_array() => self.json["enum"][0].clone(),
            (Some("boolean"), _) => json!(true),
            (Some("integer"), Some("int64")) if self.json["minimum"].is_null() => json!(i64::MIN),
            (Some("integer"), Some("int64")) => json!(i64::MAX),
            (Some("integer"), _) => json!(u16::MAX),
            (Some("number"), _) => json!(1.5),
            (Some("string"), Some("date-time")) => json!("2027-03-13T19:30:00Z"),
            (Some("string"), _) => json!("ab"),
            (Some("array"), _) => json!([inner("0", format!("{}[]", self.name), self.item().unwrap(), false)]),
            (Some("object"), _) => {
                let mut object = Map::new();
                for (key, member) in self.members() {
                    object.insert(key.clone(), inner(key, self.name_of(key), member, !self.requires(key)));
                }
                // A map gets one entry. Other objects get an unknown field, since bodies may grow.
                let entry = self.item().map(|entry| inner("other", format!("{}[]", self.name), entry, false));
                object.insert("other".to_owned(), entry.unwrap_or(json!(1)));
                object.into()
            }
            (other, _) => panic!("{}: this test does not read the type {other:?}", self.name),
        }
    }

    /// Checks a value's type and size, but not its contents.
    fn allows(&self, value: &Value) -> bool {
        let within = |size: f64, min: &str, max: &str| {
            self.json[min].as_f64().is_none_or(|min| size >= min)
                && self.json[max].as_f64().is_none_or(|max| size <= max)
        };
        let is = |name| self.types().contains(&name);
        let fits = match value {
            Value::Null => is("null"),
            Value::Bool(_) => is("boolean"),
            Value::Number(number) => {
                (is("number") || is("integer") && !number.is_f64())
                    && within(number.as_f64().unwrap(), "minimum", "maximum")
            }
            Value::String(text) => {
                let has_format = self.json["format"] != "date-time" || OffsetDateTime::parse(text, &Rfc3339).is_ok();
                is("string") && has_format && within(text.len() as f64, "minLength", "maxLength")
            }
            Value::Array(items) => is("array") && within(items.len() as f64, "minItems", "maxItems"),
            Value::Object(_) => is("object"),
        };
        fits && self.json["enum"].as_array().is_none_or(|values| values.contains(value))
    }

    fn types(&self) -> Vec<&'a str> {
        let types = &self.json["type"];
        list(types).iter().chain([types]).filter_map(Value::as_str).collect()
    }

    fn alternatives(&self) -> Vec<Self> {
        let all = list(&self.json["oneOf"]).iter().chain(list(&self.json["anyOf"]));
        all.map(|json| Self::new(self.document, json, &self.name)).collect()
    }

    fn members(&self) -> impl Iterator<Item = (&'a String, Self)> {
        let members = self.json["properties"].as_object().into_iter().flatten();
        members.map(|(key, json)| (key, Self::new(self.document, json, &self.name_of(key))))
    }

    /// The schema of the items of an array, or of the entries of a map.
    fn item(&self) -> Option<Self> {
        let json =
            [&self.json["items"], &self.json["additionalProperties"]].into_iter().find(|json| json.is_object())?;
        Some(Self::new(self.document, json, &format!("{}[]", self.name)))
    }

    fn is_free_form(&self) -> bool {
        self.types().contains(&"object") && self.members().next().is_none() && self.item().is_none()
    }

    fn requires(&self, key: &str) -> bool {
        list(&self.json["required"]).contains(&json!(key))
    }

    fn name_of(&self, key: &str) -> String {
        format!("{}.{key}", self.name)
    }
}

/// The items of an array, or an empty slice for any other value.
pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
