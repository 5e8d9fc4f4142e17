//! Lays out a file of notices: a list of the components, and then each text once.

use super::component::Component;

const INTRODUCTION: &str = "\
Fencelab: licences and copyright notices

Fencelab contains the software listed below, unchanged. Some of it is only in the build for one
system. Its source code is at the address given, or in the package of that name and version.
The numbers in brackets refer to the texts after the list. Made by `cargo xtask notices`.

Fencelab的许可证与版权声明

Fencelab包含下列软件，均未作修改，其中有些只用于某一种系统的版本。
源码见所列网址，或同名、同版本的软件包。方括号里的数字是列表后面各份原文的编号。
本文件由cargo xtask notices生成。
";

pub fn render(mut components: Vec<Component>) -> String {
    components.sort();
    // The standard library may use the same crate as we do. Ours has an address, so it sorts last.
    components.reverse();
    components.dedup_by_key(|component| (component.name.clone(), component.version.clone()));
    components.reverse();

    let mut texts = Texts::default();
    let mut out = format!("{INTRODUCTION}\n");
    for component in &components {
        let mut numbers: Vec<usize> = component.texts.iter().map(|text| texts.add(text)).collect();
        numbers.sort_unstable();
        numbers.dedup();
        out += &entry(component, &numbers);
    }
    for (index, text) in texts.0.iter().enumerate() {
        out += &format!("\n{:=^80}\n\n", format!(" [{}] ", index + 1));
        for line in text.trim_start_matches('\n').trim_end().lines() {
            out += line.trim_end();
            out += "\n";
        }
    }
    out
}

fn entry(component: &Component, numbers: &[usize]) -> String {
    let mut line = component.name.clone();
    if let Some(version) = &component.version {
        line += &format!(" {version}");
    }
    line += &format!(": {} {numbers:?}\n", component.licence);
    if let Some(source) = &component.source {
        line += &format!("    {source}\n");
    }
    line
}

/// Texts that differ in more than their spacing.
#[derive(Default)]
struct Texts<'a>(Vec<&'a str>);

impl<'a> Texts<'a> {
    /// Returns the number of the text, counting from 1.
    fn add(&mut self, text: &'a str) -> usize {
        let mut known = self.0.iter();
        match known.position(|other| other.split_whitespace().eq(text.split_whitespace())) {
            Some(index) => index + 1,
            None => {
                self.0.push(text);
                self.0.len()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn component(name: &str, text: &str) -> Component {
        Component {
            name: name.to_owned(),
            version: Some("1.0".to_owned()),
            licence: "MIT".to_owned(),
            source: None,
            texts: vec![text.to_owned()],
        }
    }

    #[test]
    fn a_text_is_printed_once_and_each_holder_stays() {
        let notices = render(vec![
            component("c", "Copyright\n  Ana"),
            component("b", "Copyright Bo"),
            component("a", "Copyright Ana"),
            component("b", "Copyright Bo"),
        ]);
        assert!(
            notices.contains("\na 1.0: MIT [1]\nb 1.0: MIT [2]\nc 1.0: MIT [1]\n"),
            "{notices}"
        );
        assert_eq!(notices.matches("Ana").count(), 1);
        assert!(
            notices.ends_with("= [2] ======================================\n\nCopyright Bo\n")
        );
    }
}
