//! Writes an actor's steps as one list, like the `Next` of a TLA+ module.

/// Defines two functions from one list of steps. The first calls `each` for every enabled step, and the second runs a
/// step's handler. Each has its own parameters and local names.
///
/// ```text
/// Checkpoint if GUARD => HANDLER;
/// Fail { peer } if GUARD, for peer in CHOICES, if GUARD_OF_THE_CHOICE => HANDLER;
/// ```
///
/// A step is a case of the model's enum `Timer`, and `others` matches the cases of the other actors. The list must be in
/// the order of that enum, because a stored path names a step by its position among the enabled ones.
#[macro_export]
macro_rules! steps {
    (
        $(#[$about_guards:meta])* $guards_visibility:vis fn $guards:ident($($read:tt)*) { $($guard_names:tt)* }
        $(#[$about_handlers:meta])* $handlers_visibility:vis fn $handlers:ident($($written:tt)*) $(-> $output:ty)? { $($handler_names:tt)* }
        steps {$(
            $step:ident $(($($tuple:tt)*))? $({$($fields:tt)*})? $(if $guard:expr)?
            $(, for $choice:pat in $choices:expr $(, if $filter:expr)?)* => $handler:expr;
        )*}
        $(others: $others:pat,)?
    ) => {
        $(#[$about_guards])*
        #[inline]
        $guards_visibility fn $guards($($read)*, each: &mut dyn FnMut(Timer)) {
            $($guard_names)*
            $(steps!(@each (each(Timer::$step $(($($tuple)*))? $({$($fields)*})?))
                $((if $guard))? $((for $choice, $choices) $((if $filter))?)*);)*
        }

        $(#[$about_handlers])*
        #[inline]
        #[allow(unused_variables, reason = "a handler need not read every field of its step")]
        $handlers_visibility fn $handlers($($written)*, timer: Timer) $(-> $output)? {
            $($handler_names)*
            match timer {
                $(Timer::$step $(($($tuple)*))? $({$($fields)*})? => $handler,)*
                $($others => unreachable!("{timer:?} is a step of another actor"),)?
            }
        }
    };
    (@each ($action:expr)) => { $action };
    (@each $action:tt (if $guard:expr) $($rest:tt)*) => { if $guard { steps!(@each $action $($rest)*); } };
    (@each $action:tt (for $choice:pat, $choices:expr) $($rest:tt)*) => {
        for $choice in $choices { steps!(@each $action $($rest)*); }
    };
}

pub use steps;
