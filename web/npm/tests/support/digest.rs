//! A short fingerprint of a whole run, identical on every target.

use fencelab::timeline::parse;

/// The 64-bit FNV-1a hash and the length of everything that this text's run reports (events, causes, states,
/// verdicts, expectations), in printed form.
pub fn digest(text: &str) -> String {
    let printed = format!("{:?}", fencelab::run(&parse(text).timeline));
    let hash = printed.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{hash:016x} {}", printed.len())
}
