//! Adds the TypeScript types to the `.d.ts` file that is generated from this crate.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TEXT: &'static str = include_str!("../types/text.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const RUN: &'static str = include_str!("../types/run.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const EXPLORE: &'static str = include_str!("../types/explore.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const MACHINES: &'static str = include_str!("../types/machines.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const ERRORS: &'static str = include_str!("../types/errors.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const JSON: &'static str = include_str!("../types/json.d.ts");

#[cfg(test)]
mod tests {
    use fencelab::{
        timeline::{
            Code,
            ast::{LockFaultKind, StoreFaultKind},
        },
        verdict::Property,
    };

    /// The literals of `type NAME = "a" | "b";`.
    fn union<'t>(types: &'t str, name: &str) -> Vec<&'t str> {
        let start = types.find(&format!("type {name} =")).expect("the type is declared");
        let declaration = types[start..].split(';').next().expect("it ends");
        declaration.split('"').skip(1).step_by(2).collect()
    }

    #[test]
    fn every_code_and_property_of_the_core_has_its_literal() {
        let mut declared = union(include_str!("../types/text.d.ts"), "DiagnosticCode");
        let mut codes = Code::ALL.map(Code::as_text);
        declared.sort_unstable();
        codes.sort_unstable();
        assert_eq!(declared, codes);
        let properties = Property::ALL.map(Property::as_text);
        assert_eq!(union(include_str!("../types/run.d.ts"), "Property"), properties);
    }

    #[test]
    fn every_fault_of_the_core_has_its_type_in_run_d_ts() {
        let types = include_str!("../types/run.d.ts");
        let of_locks = LockFaultKind::ALL.map(LockFaultKind::as_text);
        let of_stores = StoreFaultKind::ALL.map(StoreFaultKind::as_text);
        for (name, keywords) in [("LockFault", &of_locks[..]), ("StoreFault", &of_stores)] {
            let (_, rest) = types.split_once(&format!("type {name} =")).expect("it's declared");
            let declaration = rest.split("\n\n").next().expect("it ends");
            for keyword in keywords {
                let kind = format!("kind: \"{}\"", keyword.replace(' ', "-"));
                assert!(
                    declaration.contains(&kind),
                    "add `{kind}` to {name} in web/npm/types/run.d.ts"
                );
            }
        }
    }
}
