//! Picks the cases of a test that cannot afford its whole list.

fn variable(name: &str) -> Option<usize> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} is not a number")))
}

/// Shuffles the list by `LAW_SEED`, and returns its first `LAW_CASES` items, or only the item `LAW_CASE`.
///
/// It prints each case as the test takes it, so the output of a failure ends with its seed and case.
pub(crate) fn sample<T>(list: impl IntoIterator<Item = T>, default_cases: usize) -> impl Iterator<Item = T> {
    let seed = variable("LAW_SEED").unwrap_or(1);
    let mut list: Vec<_> = list.into_iter().enumerate().collect();
    list.sort_by_cached_key(|(index, _)| scrambled(scrambled(seed as u64) ^ *index as u64));
    let cases = match variable("LAW_CASE") {
        Some(case) => case..case + 1,
        None => 0..variable("LAW_CASES").unwrap_or(default_cases),
    };
    let total = list.len();
    assert!(cases.start < total, "the list has {total} cases");
    list.into_iter().enumerate().filter(move |(case, _)| cases.contains(case)).map(move |(case, (_, item))| {
        println!("LAW_SEED={seed} LAW_CASE={case} of {total}");
        item
    })
}

/// The finaliser of `SplitMix64`.
fn scrambled(number: u64) -> u64 {
    let number = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}
