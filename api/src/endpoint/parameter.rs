//! Query parameters and request headers.

/// An optional query parameter or request header.
pub(crate) struct Parameter {
    pub(crate) name: &'static str,
    pub(crate) is_header: bool,
    pub(crate) value: ParameterType,
    pub(crate) about: &'static str,
}

/// The values that a parameter accepts.
pub(crate) enum ParameterType {
    Text,
    Flag,
    /// A whole number within inclusive bounds.
    Number(u32, u32),
    OneOf(&'static [&'static str]),
    /// The name of an order's state.
    OrderState,
}

pub(crate) const fn query(name: &'static str, value: ParameterType, about: &'static str) -> Parameter {
    Parameter { name, is_header: false, value, about }
}

pub(crate) const fn header(name: &'static str, about: &'static str) -> Parameter {
    Parameter { name, is_header: true, value: ParameterType::Text, about }
}
