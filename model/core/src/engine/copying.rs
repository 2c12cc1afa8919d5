//! Fast copies of states with lists. A search copies a state at every step, but `SmallVec::clone` goes item by item, and a
//! derived `clone_from` reuses nothing.

use smallvec::{Array, SmallVec};

#[inline]
pub(crate) fn copied<A: Array<Item: Copy>>(items: &SmallVec<A>) -> SmallVec<A> {
    if items.is_empty() { SmallVec::new() } else { SmallVec::from_slice(items) }
}

#[inline]
pub(crate) fn overwrite<A: Array<Item: Copy>>(list: &mut SmallVec<A>, items: &[A::Item]) {
    let old = list.as_mut_slice();
    if old.len() != items.len() {
        resize_to(list, items);
    } else if !items.is_empty() {
        old.copy_from_slice(items);
    }
}

/// A step changes few lists, so this is the rare case.
#[inline(never)]
fn resize_to<A: Array<Item: Copy>>(list: &mut SmallVec<A>, items: &[A::Item]) {
    *list = SmallVec::from_slice(items);
}

/// Implements `Clone` for a struct. Its `SmallVec`s come after `lists`. A missing field does not compile.
macro_rules! clone_by_field {
    ($name:ty: $($field:ident),* $(; lists: $($list:ident),*)?) => {
        impl Clone for $name {
            #[inline]
            fn clone(&self) -> Self {
                Self {
                    $($field: Clone::clone(&self.$field),)*
                    $($($list: $crate::engine::copying::copied(&self.$list),)*)?
                }
            }

            #[inline]
            fn clone_from(&mut self, source: &Self) {
                $(self.$field.clone_from(&source.$field);)*
                $($($crate::engine::copying::overwrite(&mut self.$list, &source.$list);)*)?
            }
        }
    };
}
pub(crate) use clone_by_field;
