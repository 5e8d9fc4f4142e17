//! The `fencelab` command: runs, checks, explores, formats, draws and explains timelines, and turns lessons into a
//! site.

mod check;
mod draw;
mod examples;
mod explain;
mod explore;
mod fmt;
mod grade;
mod interrupt;
mod json;
mod message;
mod new;
mod output;
mod report;
mod served;
mod site;
mod sql;

use clap::{CommandFactory, Parser, Subcommand, ValueEnum};
use fencelab::{program::Document, say, time::Ms, wording::Lang};
use fencelab_files as files;
use fencelab_site::Problem;
use output::Output;
use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

/// Simulates locks with leases, and shows when a late write gets through
///
/// A file is a timeline, a program or an SQL script. Use `-` for standard input. To read the manual, run
/// `fencelab learn`, and open /en/manual/.
#[derive(Parser)]
#[command(name = "fencelab", version = fencelab_commit::VERSION)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Take the course in your browser: lessons, levels and the lab, in Chinese and English
    ///
    /// It's served with the manual, on this machine only, and needs no network. Your browser keeps your progress for each port.
    #[command(after_help = "Example: fencelab learn")]
    Learn {
        /// The port. If it's taken, the next free one is used
        // Not the one of `serve`: the course's offline copy would hide an author's lessons.
        #[arg(long, default_value_t = 8041)]
        port: u16,
        #[command(flatten)]
        language: Language,
    },
    /// Run a timeline: print each event, the verdicts, and whether its expectations are met
    ///
    /// A program's workers run one after the other. Exit status: 0 if all expectations and goals are met, 1
    /// if one isn't, 2 if the text has an error.
    #[command(after_help = "Example: fencelab run late.tl --lang zh")]
    Run {
        /// The timeline or program
        file: PathBuf,
        #[command(flatten)]
        language: Language,
        /// Print JSON. Tokens are decimal strings, times are milliseconds. `version` changes when a
        /// field is removed or gets another meaning
        #[arg(long)]
        json: bool,
    },
    /// Check timelines, programs, SQL scripts, pages of Markdown and lessons, and print every mistake
    ///
    /// A timeline is run once. A program, an SQL script (.sql) and a level (.toml) are tried in every order. A folder is
    /// searched for what is ours. Hidden, git-ignored and generated files are left out and counted, unless git tracks them.
    ///
    /// Exit status: 0 if all expectations are met, 1 if one isn't, a program or script is broken, a key is wrong or a
    /// lesson has a mistake, 2 if a file can't be read, there's nothing to check or the server can't be used, 3 if a
    /// search stopped early, 4 if a text isn't proved safe.
    #[command(
        after_help = "Examples: fencelab check .\n          fencelab check docs designs --json\n          fencelab check my-lessons\n          fencelab check queries --on mysql://root@127.0.0.1:3306"
    )]
    Check {
        /// The files, or folders to search
        #[arg(required = true)]
        paths: Vec<PathBuf>,
        /// Print the results and all mistakes as JSON
        #[arg(long)]
        json: bool,
        #[command(flatten, next_help_heading = "For programs and SQL scripts")]
        assumptions: explore::Assumptions,
        #[command(flatten)]
        server: sql::server::Flags,
        #[command(flatten, next_help_heading = None)]
        language: Language,
    },
    /// Try every order of a program, a timeline or an SQL script, and print one in which something goes wrong
    ///
    /// Each client's lines keep their order, and their times are ignored. `fencelab learn` has the rules, at
    /// /en/manual/explorer/. Exit status: 0 when it is safe in every order, 1 when something can go wrong,
    /// 2 when the text can't be read or the server can't be used, 3 when the search stopped early, 4 when
    /// nothing goes wrong but nothing is proved.
    #[command(
        after_help = "Examples: fencelab explore late.tl --policies\n          fencelab explore withdraw.sql --faults 1\n          fencelab explore queue.sql --on postgresql://localhost/postgres"
    )]
    Explore {
        /// The timeline, program or SQL script
        file: PathBuf,
        #[command(flatten)]
        assumptions: explore::Assumptions,
        #[command(flatten)]
        server: sql::server::Flags,
        /// Also try every policy of the first store
        #[arg(long)]
        policies: bool,
        #[command(flatten)]
        language: Language,
        /// Print the answer as JSON
        #[arg(long)]
        json: bool,
    },
    /// Format timelines and programs
    ///
    /// Files are changed in place. Standard input goes to standard output. Lines with errors stay as
    /// they are, and so does a whole program with one.
    /// Exit status: 0; with --check, 1 if a file would change; 2 if a file can't be opened or, with --check, has an error.
    #[command(after_help = "Example: fencelab fmt --check lessons/*/*.tl")]
    Fmt {
        /// The timelines or programs
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Change nothing, but list the files that would change, and fail on a file with an error
        #[arg(long)]
        check: bool,
        #[command(flatten)]
        language: Language,
    },
    /// Draw a timeline as an SVG picture, for slides and print
    ///
    /// Exit status: 0, or 2 if the timeline can't be read or the picture can't be written.
    #[command(after_help = "Example: fencelab draw late.tl -o late.svg --theme dark")]
    Draw {
        /// The timeline or program
        file: PathBuf,
        /// The picture's file, such as late.svg; only an SVG is replaced. Default: standard output
        #[arg(short, long)]
        output: Option<PathBuf>,
        /// Light or dark colours
        #[arg(long, value_enum, default_value_t = Theme::Light)]
        theme: Theme,
        /// Width in pixels
        #[arg(long, default_value_t = 720, value_parser = clap::value_parser!(u32).range(320..=4000))]
        width: u32,
        /// Add a slider below the axis, for the time marked drag or else the one with the most outcomes
        #[arg(long)]
        slider: bool,
        #[command(flatten)]
        language: Language,
    },
    /// Explain an error code, with an example and its fix
    ///
    /// Exit status: 0, or 2 if there's no such code.
    #[command(after_help = "Example: fencelab explain no-unit")]
    Explain {
        /// The code, such as no-unit in `error[no-unit]`. Without one, all codes are listed
        code: Option<String>,
        #[command(flatten)]
        language: Language,
    },
    /// Make a folder of lessons with a first one, which is one Markdown file, or with a copy of one of
    /// Fencelab's own
    ///
    /// A lesson is Markdown with timelines and questions, in one language or in two. Exit status: 0, or 2
    /// if the folder can't be made.
    #[command(
        after_help = "Examples: fencelab new my-lessons && fencelab serve my-lessons\n          fencelab new my-lessons --from 02-timeline --lang en"
    )]
    New {
        /// The folder. With --from, it may have lessons already, and is the current one if left out
        #[arg(required_unless_present = "from")]
        folder: Option<PathBuf>,
        /// Copy this lesson of Fencelab's course (CC BY 4.0): 02-timeline, or just 2. `teach` is the
        /// 50-minute class, with its slides and tests. The copy has the languages of the folder's
        /// lessons; in a new folder, the one of --lang, or both
        #[arg(long, value_name = "LESSON")]
        from: Option<String>,
        #[command(flatten)]
        language: Language,
    },
    /// Show lessons in a browser while you write them
    ///
    /// Open pages follow when you save. Mistakes are listed here, and the last good version stays.
    #[command(after_help = "Example: fencelab serve my-lessons")]
    Serve {
        /// The folder of lessons
        #[arg(default_value = ".")]
        lessons: PathBuf,
        /// The port. If it's taken, the next free one is used
        #[arg(long, default_value_t = 8080)]
        port: u16,
        #[command(flatten)]
        language: Language,
    },
    /// Check lessons and write them as a site, which any web server can host
    ///
    /// Exit status: 0, 1 if a lesson has a mistake, or 2 if the site can't be written. Then the old
    /// site stays.
    #[command(after_help = "Example: fencelab build my-lessons -o public")]
    Build {
        /// The folder of lessons
        #[arg(default_value = ".")]
        lessons: PathBuf,
        /// Where the site goes; without it, to `site` in the folder of lessons. Your own files there stay
        #[arg(short, long)]
        output: Option<PathBuf>,
        /// Where it will be hosted: /folder/, or https://host/folder/ for a sitemap and previews of links
        #[arg(long, default_value = "/")]
        base: String,
        #[command(flatten)]
        language: Language,
    },
    /// Grade students' files or links against an exercise, and print CSV: who, result, why
    ///
    /// Your goals count, whatever goals a student has written. `fencelab learn` has the rules, at
    /// /en/manual/homework/. The result is `pass`, `fail`, or `stopped` without a verdict. Exit status: 0 if all
    /// pass, 1 if one fails, 2 if the exercise can't be used or the table can't be written, 3 if one was stopped.
    #[command(
        after_help = "Examples: fencelab grade my-lessons/02-timeline/when-to-raise submissions -o grades.csv\n          fencelab grade sql-price download.zip --roster class.csv --answer price.sql\n          fencelab grade stock.tl links.csv"
    )]
    Grade {
        #[command(flatten)]
        arguments: grade::Arguments,
        #[command(flatten)]
        language: Language,
    },
    /// Print the licences and copyright notices of the software in this program
    #[command(after_help = "Example: fencelab notices > notices.txt")]
    Notices,
    /// Print a completion script for your shell
    #[command(
        after_help = "Example: fencelab completions bash > ~/.local/share/bash-completion/completions/fencelab"
    )]
    Completions {
        /// Which shell
        #[arg(value_enum)]
        shell: clap_complete::Shell,
    },
}

#[derive(clap::Args)]
struct Language {
    /// Language of the output: zh or en (otherwise from LC_ALL, LC_MESSAGES or LANG)
    #[arg(long)]
    lang: Option<Lang>,
}

impl Language {
    fn chosen(&self) -> Lang {
        self.lang.unwrap_or_else(language_of_the_terminal)
    }
}

/// The colours of a drawing.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Theme {
    Light,
    Dark,
}

/// Text for standard output and standard error, and the exit status.
struct Answer {
    out: Output,
    err: Output,
    status: u8,
}

impl Answer {
    fn new(out: impl Into<Output>, status: u8) -> Self {
        Self { out: out.into(), err: Output::default(), status }
    }

    /// The first line says what's wrong, and has colour. Any others are advice.
    fn failure(why: String) -> Self {
        let (first, rest) = why.split_at(why.find('\n').unwrap_or(why.len()));
        let mut err = Output::default();
        err.push_styled(output::ERROR, first);
        err += rest;
        Self { out: Output::default(), err, status: UNREADABLE }
    }

    /// The failure of a command for lessons.
    fn of_problem(problem: Problem, lang: Lang) -> Self {
        Self::failure(problem.in_lang(lang) + "\n")
    }
}

/// The exit status for an expectation that is not met.
const UNMET: u8 = 1;

/// The exit status for a wrong command line, or a file that can't be read or written.
const UNREADABLE: u8 = 2;

/// Written by `cargo xtask notices`.
const NOTICES: &str = include_str!("../notices.txt");

fn main() -> ExitCode {
    let arguments: Vec<_> =
        std::env::args_os().map(|own| own.to_string_lossy().into_owned()).collect();
    if sql::server::has_stray_password(&arguments) {
        let why = say!(language_of_the_terminal(),
            zh: "服务器的地址要写在--on后面",
            en: "a server's address goes after --on");
        Answer::failure(format!("fencelab: {why}\n")).err.eprint();
        return ExitCode::from(UNREADABLE);
    }
    let answer = match Arguments::parse().command {
        Command::Learn { port, language } => {
            let Err(answer) = site::learn(port, language.chosen());
            answer
        }
        Command::Run { file, language, json } => run(&file, language.chosen(), json),
        Command::Check { paths, json, assumptions, server, language } => {
            check::paths(&paths, &assumptions, &server, json, language.chosen())
        }
        Command::Explore { file, assumptions, server, policies, language, json } => {
            explore::file(&file, &assumptions, &server, (policies, json), language.chosen())
        }
        Command::Fmt { files, check, language } => fmt::files(&files, check, language.chosen()),
        Command::Draw { file, output, theme, width, slider, language } => {
            draw::file(&file, output.as_deref(), theme, width, slider, language.chosen())
        }
        Command::Explain { code: Some(code), language } => explain::code(&code, language.chosen()),
        Command::Explain { code: None, language } => explain::all(language.chosen()),
        Command::New { folder, from, language } => {
            let folder = folder.unwrap_or_else(|| ".".into());
            match from {
                Some(lesson) => new::copy(&lesson, &folder, language.lang, language.chosen()),
                None => new::lessons(&folder, language.chosen()),
            }
        }
        Command::Serve { lessons, port, language } => {
            let Err(answer) = site::serve(&lessons, port, language.chosen());
            answer
        }
        Command::Build { lessons, output, base, language } => {
            site::build(&lessons, output.as_deref(), &base, language.chosen())
        }
        Command::Grade { arguments, language } => grade::all(&arguments, language.chosen()),
        Command::Notices => Answer::new(NOTICES.to_owned(), 0),
        Command::Completions { shell } => completions(shell),
    };
    answer.err.eprint();
    match answer.out.print() {
        Ok(()) => ExitCode::from(answer.status),
        Err(error) => {
            let why = files::reason(&error, language_of_the_terminal());
            Answer::failure(format!("fencelab: {why}\n")).err.eprint();
            ExitCode::from(UNREADABLE)
        }
    }
}

/// Reads the one file that a command is about, and says on standard error if its encoding is a guess.
fn read_text(file: &Path, lang: Lang) -> Result<String, String> {
    let read = files::read(file, lang).map_err(|why| files::about(file, &why, lang))?;
    if let Some(encoding) = read.guess {
        Output::from(files::about(file, &files::about_guess(encoding, lang), lang)).eprint();
    }
    Ok(read.text)
}

/// Reads a timeline or a program. If it has an error, the answer says so.
fn read(file: &Path, lang: Lang, json: bool) -> Result<Document, Answer> {
    let text = read_text(file, lang).map_err(Answer::failure)?;
    sql::refuse(file, &text, lang).map_err(Answer::failure)?;
    parse(file, &text, lang, json)
}

fn parse(file: &Path, text: &str, lang: Lang, json: bool) -> Result<Document, Answer> {
    let document = Document::parse(text);
    match (document.is_readable(), json) {
        (true, _) => Ok(document),
        (false, true) => Err(Answer::new(json::unreadable(&document, lang), UNREADABLE)),
        (false, false) => Err(Answer::new(report::diagnostics(&document, file, lang), UNREADABLE)),
    }
}

fn run(file: &Path, lang: Lang, json: bool) -> Answer {
    let document = match read(file, lang, json) {
        Ok(document) => document,
        Err(answer) => return answer,
    };
    let parsed = document.timeline();
    let run = fencelab::run(&parsed.timeline);
    let output = if json {
        json::run(&document, &parsed, &run, lang).into()
    } else {
        let mut output = report::diagnostics(&document, file, lang);
        output += report::run(&parsed, &run, document.is_program(), lang);
        output
    };
    // The JSON is about the timeline that a program became.
    let mut err = if json && document.is_program() {
        report::warnings(&document, file, lang)
    } else {
        Output::default()
    };
    if document.is_program() && run.end == Ms::MAX {
        let why = say!(lang,
            zh: "这次运行到了24h，时间线到此为止，租约和任务都被截短，后面的结果不作数。explore没有这个限制",
            en: "this run reaches 24 h, where a timeline ends and cuts leases and jobs short, so what follows means nothing; `explore` has no such limit");
        err += files::about(file, &why, lang).as_str();
    }
    Answer { out: output, err, status: if run.all_passed() { 0 } else { UNMET } }
}

fn completions(shell: clap_complete::Shell) -> Answer {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Arguments::command(), "fencelab", &mut script);
    Answer::new(String::from_utf8_lossy(&script).into_owned(), 0)
}

fn language_of_the_terminal() -> Lang {
    let tag = ["LC_ALL", "LC_MESSAGES", "LANG"]
        .into_iter()
        .filter_map(|name| std::env::var(name).ok())
        .find(|tag| !tag.is_empty());
    tag.and_then(|tag| tag.parse().ok()).unwrap_or(Lang::En)
}
