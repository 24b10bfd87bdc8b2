//! Typed queries: each query is a struct that names its answer's type.

use crate::GroupId;
use crate::codec::DecodeError;

/// A query that names its answer's type. Its entry in a `queries!` list implements this trait.
pub trait TypedQuery: Send + 'static {
    /// The list of queries that the group decodes.
    type Wire: WireQuery;
    /// The answer.
    type Answer: Send + 'static;

    /// The query as it is sent.
    fn into_wire(self) -> Self::Wire;

    /// Takes the value out of the group's answer.
    fn unpack(answer: <Self::Wire as WireQuery>::Answer) -> Result<Self::Answer, WrongAnswer>;
}

/// A query that says which group answers it. [`InGroup`] makes one of any other query.
pub trait RoutedQuery: TypedQuery {
    /// The group that answers.
    fn group(&self) -> GroupId;
}

/// All queries of one state machine, as they are sent. Code that is generic over this trait is compiled twice, and not
/// once for each query.
pub trait WireQuery: Send + Sync + 'static {
    /// All answers of that state machine.
    type Answer: Send + 'static;

    /// Encodes the query.
    fn encode(&self) -> Vec<u8>;

    /// Decodes an answer.
    fn decode_answer(bytes: &[u8]) -> Result<Self::Answer, DecodeError>;
}

/// Addresses a query that any shard can answer to one of them.
#[derive(Clone)]
pub struct InGroup<Q>(pub GroupId, pub Q);

impl<Q: TypedQuery> TypedQuery for InGroup<Q> {
    type Wire = Q::Wire;
    type Answer = Q::Answer;

    fn into_wire(self) -> Q::Wire {
        self.1.into_wire()
    }

    fn unpack(answer: <Q::Wire as WireQuery>::Answer) -> Result<Q::Answer, WrongAnswer> {
        Q::unpack(answer)
    }
}

impl<Q: TypedQuery> RoutedQuery for InGroup<Q> {
    fn group(&self) -> GroupId {
        self.0
    }
}

/// The answer belongs to another query than the named one. The error omits the answer, which may contain secrets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("unexpected answer to the query {0}")]
pub struct WrongAnswer(pub &'static str);

/// Declares a list of queries: the enum that is sent, and a [`TypedQuery`] for each entry.
///
/// ```text
/// AreaSizes(id: ShowtimeId) as GetAreaSizes in id.group() => AreaSizes: Vec<AreaSize>;
/// └ variant                    └ struct        └ group       └ answer's variant and type
/// ```
///
/// - The list's heading names its answers, and the list in which it is sent: itself, or the one that it is nested in.
/// - The struct has the variant's fields. An entry that ends before `as` has no struct.
/// - A shard's query without `in` is sent with [`InGroup`]. The directory's queries need no `in`.
/// - An answer's fields can be converted: `=> History { history, sequence }: (u64, Sequence) = (history, sequence);`.
macro_rules! queries {
    (
        $(#[$list_doc:meta])*
        pub enum $list:ident => $answers:ident in $wire:ident {$(
            $(#[$doc:meta])*
            $variant:ident
            $(($($position:ident: $position_type:ty),+))?
            $({$($(#[$field_doc:meta])* $field:ident: $field_type:ty,)+})?
            $(
                as $name:ident $(in $group:expr)?
                => $answer:ident $(($($item:ident),+))? $({$($member:ident),+})?: $type:ty $(= $value:expr)?
            )?;
        )+}
    ) => {
        $(#[$list_doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub enum $list {$(
            $(#[$doc])*
            $variant $(($($position_type),+))? $({$($(#[$field_doc])* $field: $field_type,)+})?,
        )+}

        $(queries! {
            @entry $wire $list $answers $variant [$(#[$doc])*]
            [$(($(pub $position_type),+);)? $({$($(#[$field_doc])* pub $field: $field_type,)+})?]
            [$(($($position),+))? $({$($field),+})?]
            $($name [$($group)?] $answer [$(($($item),+))? $({$($member),+})?] [$type] [$($value)?])?
        })+
    };

    (@entry $wire:ident $list:ident $answers:ident $variant:ident $docs:tt $body:tt $fields:tt) => {};
    (
        @entry $wire:ident $list:ident $answers:ident $variant:ident $docs:tt $body:tt [$($fields:tt)?]
        $name:ident $group:tt $answer:ident $binding:tt [$type:ty] $value:tt
    ) => {
        queries!(@struct $docs $name $body);
        queries!(@route $wire $name [$($fields)?] $group);

        impl $crate::TypedQuery for $name {
            type Wire = $wire;
            type Answer = $type;

            fn into_wire(self) -> Self::Wire {
                let Self $($fields)? = self;
                Self::Wire::from($list::$variant $($fields)?)
            }

            fn unpack(answer: <Self::Wire as $crate::WireQuery>::Answer) -> Result<$type, $crate::WrongAnswer> {
                // The conversion opens the answer of a nested list, such as `IdentityAnswer`.
                let answer = Option::<$answers>::from(answer);
                queries!(@unpack answer $name $answers $answer $binding $value)
            }
        }
    };

    (@struct $docs:tt $name:ident []) => { queries!(@struct $docs $name [;]); };
    (@struct [$($docs:tt)*] $name:ident [$($body:tt)+]) => {
        $($docs)*
        #[derive(Clone)]
        pub struct $name $($body)+
    };

    (@route ShardQuery $name:ident $fields:tt []) => {};
    (@route DirectoryQuery $name:ident $fields:tt []) => {
        queries!(@route ShardQuery $name $fields [$crate::GroupId::DIRECTORY]);
    };
    (@route ShardQuery $name:ident [$($fields:tt)?] [$group:expr]) => {
        impl $crate::RoutedQuery for $name {
            #[allow(unused_variables, reason = "at most one field names the group")]
            fn group(&self) -> $crate::GroupId {
                let Self $($fields)? = self;
                $group
            }
        }
    };

    (@unpack $given:ident $name:ident $answers:ident $answer:ident [] []) => {
        queries!(@unpack $given $name $answers $answer [(value)] [value])
    };
    (@unpack $given:ident $name:ident $answers:ident $answer:ident [$binding:tt] [$value:expr]) => {
        match $given {
            Some($answers::$answer $binding) => Ok($value),
            _ => Err($crate::WrongAnswer(stringify!($name))),
        }
    };
}

pub(crate) use queries;
