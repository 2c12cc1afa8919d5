//! Fast copies of states with lists. A search copies a state at every step, but `SmallVec::clone` goes item by item, and a
//! derived `clone_from` reuses nothing.

use smallvec::SmallVec;

#[inline]
pub fn copied<T: Copy, const N: usize>(items: &[T]) -> SmallVec<T, N> {
    let mut copy = SmallVec::new();
    if !items.is_empty() {
        copy.extend_from_slice_copy(items);
    }
    copy
}

#[inline]
pub fn overwrite<T: Copy, const N: usize>(list: &mut SmallVec<T, N>, items: &[T]) {
    let old = list.as_mut_slice();
    if old.len() != items.len() {
        resize_to(list, items);
    } else if !items.is_empty() {
        old.copy_from_slice(items);
    }
}

/// A step changes few lists, so this is the rare case.
#[inline(never)]
fn resize_to<T: Copy, const N: usize>(list: &mut SmallVec<T, N>, items: &[T]) {
    list.clear();
    list.extend_from_slice_copy(items);
}

/// Implements `Clone` for a struct. Its `SmallVec`s come after `lists`. A missing field does not compile.
#[macro_export]
macro_rules! clone_by_field {
    ($name:ty: $($field:ident),* $(; lists: $($list:ident),*)?) => {
        impl Clone for $name {
            #[inline]
            fn clone(&self) -> Self {
                Self {
                    $($field: Clone::clone(&self.$field),)*
                    $($($list: $crate::copying::copied(&self.$list),)*)?
                }
            }

            #[inline]
            fn clone_from(&mut self, source: &Self) {
                $(self.$field.clone_from(&source.$field);)*
                $($($crate::copying::overwrite(&mut self.$list, &source.$list);)*)?
            }
        }
    };
}
pub use clone_by_field;
