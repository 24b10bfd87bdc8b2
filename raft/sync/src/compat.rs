//! Names from earlier releases, kept so that existing programs still compile.

impl<S> crate::monitor::Monitor<S> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `access`")]
    pub fn look<R>(&self, look: impl FnOnce(&mut S) -> R) -> R {
        self.access(look)
    }
}
