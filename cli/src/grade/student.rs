//! Finds a student's id and name in the name that a platform gives their file or folder (docs/homework.md).

use super::upload::stem;

/// A word with fewer digits is no student number, but a year or the number of an exercise.
const NUMBER_DIGITS_MIN: usize = 5;

/// A number after one of these is the exercise's: `hw_3_2026001_ana.tl`.
const HOMEWORK: [&str; 8] =
    ["assignment", "ex", "exercise", "homework", "hw", "lab", "作业", "实验"];

const SEPARATORS: [char; 5] = ['-', '_', ' ', '+', '－'];

/// Either may be empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Student {
    pub id: String,
    pub name: String,
}

/// What a student has handed in, in one place or several.
pub struct HandedIn {
    pub who: String,
    pub student: Student,
    /// Each text, or why a file has none.
    pub texts: Vec<Result<String, String>>,
}

impl Student {
    /// The student whose file, folder or line has this name.
    pub fn of(file: &str) -> Self {
        let known = Self::of_moodle(file).or_else(|| of_canvas(file));
        let known = known.or_else(|| with_number(stem(file)));
        known.unwrap_or_else(|| Self::new("", stem(file)))
    }

    /// `NAME_ID_assignsubmission_…`
    pub fn of_moodle(file: &str) -> Option<Self> {
        let (name, id) = file.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
        is_number(id).then(|| Self::new(id, name))
    }

    pub fn new(id: &str, name: &str) -> Self {
        Self { id: id.to_owned(), name: name.to_owned() }
    }

    /// The names have to fit, too: what looks like an id may be a date that's in everybody's file name.
    pub fn is(&self, other: &Self) -> bool {
        let extends = |long: &str, short: &str| {
            let rest = long.strip_prefix(short);
            short.is_empty() || rest.is_some_and(|rest| rest.starts_with(SEPARATORS))
        };
        let names_fit = extends(&self.name, &other.name) || extends(&other.name, &self.name);
        self == other || !self.id.is_empty() && self.id == other.id && names_fit
    }
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// `20261005`
fn is_date(word: &str) -> bool {
    let date: u32 = word.parse().unwrap_or(0);
    (2000..2100).contains(&(date / 10_000))
        && (1..=12).contains(&(date / 100 % 100))
        && (1..=31).contains(&(date % 100))
}

/// `NAME_ID_FILEID_…`, `NAME_ID_text.html` or `NAME_ID_link.html`, perhaps with `LATE` before the id.
fn of_canvas(file: &str) -> Option<Student> {
    let parts: Vec<&str> =
        file.split('_').filter(|part| !["LATE", "late"].contains(part)).collect();
    if HOMEWORK.contains(&&*parts.first()?.to_lowercase()) {
        return None;
    }
    let is_id = |part: &&str| is_number(part) && !part.starts_with('0');
    let place = if parts.first() == Some(&"anon") { 1 } else { parts.iter().position(is_id)? };
    let fits = match parts.get(place + 1..)? {
        ["text.html" | "link.html"] => true,
        [file_id, _, ..] => is_number(file_id) && file_id.len() > 2,
        _ => false,
    };
    (place > 0 && fits).then(|| Student::new(parts[place], &parts[..place].join("_")))
}

/// `2026001-张三`, as 学习通 has it. The class may be in front, and the name may come first.
fn with_number(stem: &str) -> Option<Student> {
    // Browsers and file managers number a second file of the same name.
    let copy = stem
        .rsplit_once(['(', '（'])
        .filter(|(_, rest)| is_number(rest.trim_end_matches([')', '）'])));
    let stem = copy.map_or(stem, |(first, _)| first);
    let digits = |word: &&str| word.bytes().filter(u8::is_ascii_digit).count();
    let words = stem.split(|sign: char| !sign.is_ascii_alphanumeric());
    let is_class = |word: &str| stem.contains(&format!("{word}班"));
    let numbers = words.filter(|word| digits(word) >= NUMBER_DIGITS_MIN);
    // A student number may look like a date, too, so that counts only beside another number.
    let id = numbers.max_by_key(|word| (!is_class(word), !is_date(word), digits(word)))?;
    let (before, after) = stem.rsplit_once(id)?;
    let [before, after] = [before, after].map(|part| part.trim_matches(SEPARATORS));
    Some(Student::new(id, if after.is_empty() { before } else { after }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_platform_names_its_students() {
        for (file, id, name) in [
            ("Ana de_Ruiz_101_assignsubmission_file", "101", "Ana de_Ruiz"),
            ("Ana_101_assignsubmission_file_Bo_102_assignsubmission_a.tl", "101", "Ana"),
            ("ruizana_201_9001_hw_33_4444_a.tl", "201", "ruizana"),
            ("ruizana_LATE_201_text.html", "201", "ruizana"),
            ("ruizana_7_9001_a.tl", "7", "ruizana"),
            ("anon_Xy3Zq_9001_a.tl", "Xy3Zq", "anon"),
            ("2026001-张三.zip", "2026001", "张三"),
            ("某大学-计科202601班-B20260017-张三(1).zip", "B20260017", "张三"),
            ("2026001-张三-20261005.zip", "2026001", "张三-20261005"),
            ("202601班-20260105-张三.zip", "20260105", "张三"),
            ("张三2026001.tl.txt", "2026001", "张三"),
            ("hw_3_2026001_ana.tl", "2026001", "ana"),
            ("ana_2026_12_01.tl", "", "ana_2026_12_01"),
            ("john.doe", "", "john.doe"),
        ] {
            assert_eq!(Student::of(file), Student::new(id, name), "{file}");
        }
    }

    #[test]
    fn a_shared_date_makes_no_student_of_two() {
        let are_one = |one, other| Student::of(one).is(&Student::of(other));
        assert!(are_one("2026001-张三.tl", "2026001-张三-截图.png"));
        assert!(are_one("Ana.tl", "Ana.PNG"));
        assert!(!are_one("20261227-an.tl", "20261227-ana.tl"));
        assert!(!are_one("Ana.tl", "Ana Ruiz.tl"));
    }
}
