//! Lists the course's beliefs, for `src/beliefs.rs`.

use std::{env, error::Error, fmt::Write, fs, path::Path};

const FILE: &str = "../../lessons/misconceptions.toml";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={FILE}");
    let file: toml::Table = fs::read_to_string(FILE)?.parse()?;
    let beliefs = file.get("misconception").and_then(toml::Value::as_array).ok_or("no beliefs")?;

    let mut list = String::new();
    for belief in beliefs {
        let id = belief.get("id").and_then(toml::Value::as_str).ok_or("a belief has no id")?;
        write!(list, "CourseBelief {{ id: {id:?}, ")?;
        for field in ["belief", "answer", "fix"] {
            let text = |lang| belief.get(field)?.get(lang)?.as_str();
            write!(
                list,
                "{field}: {:?}, ",
                ["zh", "en"].map(|lang| text(lang).unwrap_or_default())
            )?;
        }
        list += "},\n";
    }
    fs::write(Path::new(&env::var("OUT_DIR")?).join("beliefs.rs"), format!("&[{list}]"))?;
    Ok(())
}
