//! The module of `fencelab/element`. Unlike the site's figure, it has the sentences for mistakes, which learners
//! shouldn't have to download.

#![cfg(target_arch = "wasm32")]

mod exports;
