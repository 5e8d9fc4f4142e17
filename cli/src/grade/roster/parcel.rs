//! Splits the command's submissions into files and rows, and finds the owner of each.

use super::{
    attempt::Attempt,
    index,
    mention::{Directory, Owner},
    time::Time,
};
use crate::{
    files,
    grade::{
        argument::{self, Argument, Context},
        list::Response,
        platform,
        upload::{Upload, stem},
        work::{CellRole, Work},
    },
};
use std::path::{Path, PathBuf};

/// Extensions that an index may have.
const INDEX_FORMATS: [&str; 6] = ["csv", "json", "tsv", "txt", "yaml", "yml"];

/// A file, or a list's row.
pub struct Parcel {
    pub owner: Owner,
    /// The file, folder or row that names its owner.
    pub who: String,
    /// Where the instructor finds it.
    pub place: String,
    pub attempt: Attempt,
    pub works: Vec<Work>,
}

impl Parcel {
    /// Whether this student is one of several that it matches.
    pub fn may_be_of(&self, student: usize) -> bool {
        matches!(&self.owner, Owner::Several(students) if students.contains(&student))
            && self.has_content()
    }

    pub fn has_content(&self) -> bool {
        self.works.iter().any(|work| !work.content.is_empty())
    }
}

/// # Errors
/// For a path that isn't there, a zip that can't be read, or a download without files.
pub fn collect(
    paths: &[PathBuf],
    directory: &Directory,
    context: Context,
) -> Result<Vec<Parcel>, String> {
    let mut all = Vec::new();
    for (number, path) in (1..).zip(paths) {
        let name = argument::name(path);
        let owner = directory.owner(std::slice::from_ref(&name));
        let is_student = paths.len() > 1 && owner != Owner::Nobody;
        match argument::read(path, number, is_student, context)? {
            Argument::Single(work) => {
                let (who, place) = (work.place.clone(), work.place.clone());
                let attempt = Attempt { path: vec![name], time: None };
                all.push(Parcel { owner, who, place, attempt, works: vec![work] });
            }
            Argument::List(responses) => {
                all.extend(responses.into_iter().map(|response| of_response(response, directory)));
            }
            Argument::Files(mut uploads) => {
                // A folder may also have the name of the student who has collected everybody's work.
                let is_one_of_several = paths.len() > 1 && owner == Owner::Nobody;
                if is_one_of_several || is_one_students(&uploads, &owner, directory) {
                    for upload in &mut uploads {
                        upload.path.insert(0, name.clone());
                    }
                }
                all.extend(of_uploads(uploads, directory));
            }
        }
    }
    match paths {
        [only] if all.is_empty() => Err(argument::no_submissions(only, context.lang)),
        _ => Ok(all),
    }
}

/// Whether a folder's name has an `owner`, and nothing in it names anybody else.
fn is_one_students(uploads: &[Upload], owner: &Owner, directory: &Directory) -> bool {
    let mut inner = uploads.iter().map(|upload| directory.owner(&upload.path));
    *owner != Owner::Nobody && inner.all(|inner| inner == Owner::Nobody || inner == *owner)
}

fn of_response(Response { handed_in, labels }: Response, directory: &Directory) -> Parcel {
    let others = handed_in.works.iter().filter(|work| work.has_role(CellRole::Other));
    let mut cells: Vec<&str> = others.filter_map(|work| work.content.as_text()).collect();
    cells.retain(|cell| !labels.iter().any(|label| label == cell));
    let time = Time::find(&cells);
    Parcel {
        owner: directory.owner(&labels),
        place: handed_in.who.clone(),
        who: handed_in.who,
        attempt: Attempt { path: Vec::new(), time },
        works: handed_in.works,
    }
}

/// Whose a file is, and what says so.
#[derive(Clone)]
struct Claim {
    owner: Owner,
    /// The place in the file's path of the name that says it.
    depth: usize,
    time: Option<Time>,
}

fn of_uploads(uploads: Vec<Upload>, directory: &Directory) -> Vec<Parcel> {
    let mut claims: Vec<Claim> = uploads.iter().map(|upload| by_path(upload, directory)).collect();
    drop_namesakes(&uploads, &mut claims, directory);
    claim_by_senders(&uploads, &mut claims, directory);
    let indexes = claim_by_indexes(&uploads, &mut claims, directory);
    let mut parcels = Vec::new();
    for (place, (upload, claim)) in uploads.into_iter().zip(claims).enumerate() {
        if !indexes.contains(&place) {
            parcels.push(of_upload(upload, claim));
        }
    }
    parcels
}

fn of_upload(upload: Upload, Claim { owner, depth, time }: Claim) -> Parcel {
    let has_prefix = depth + 1 == upload.path.len();
    let folder_count = upload.path.len() - 1;
    let attempt = Attempt { path: upload.path[..folder_count.max(depth + 1)].to_vec(), time };
    let who = upload.path[depth].clone();
    let work = Work::of_file(upload, has_prefix);
    Parcel { owner, who, place: work.place.clone(), attempt, works: vec![work] }
}

fn by_path(upload: &Upload, directory: &Directory) -> Claim {
    let path = &upload.path;
    let depth = (0..path.len()).find(|depth| directory.owner(&path[..=*depth]) != Owner::Nobody);
    Claim { owner: directory.owner(path), depth: depth.unwrap_or(0), time: None }
}

/// Where the download numbers its students as the roster does, a student's name with another
/// number is a namesake's.
fn drop_namesakes(uploads: &[Upload], claims: &mut [Claim], directory: &Directory) {
    let mut own_count = 0;
    let mut others = Vec::new();
    for (upload, claim) in uploads.iter().zip(claims) {
        let Owner::One(student) = claim.owner else { continue };
        match directory.has_own_number(&upload.path[claim.depth], student) {
            Some(true) => own_count += 1,
            Some(false) if platform::students(&[&upload.path[claim.depth]])[0].is_some() => {
                others.push(claim)
            }
            Some(false) | None => {}
        }
    }
    if own_count > others.len() {
        for claim in others {
            claim.owner = Owner::Nobody;
        }
    }
}

/// A text that a platform has headed with the student's name also speaks for the files whose names
/// begin like its own.
fn claim_by_senders(uploads: &[Upload], claims: &mut [Claim], directory: &Directory) {
    for receipt in uploads {
        let Some(sender) = &receipt.content.sender else { continue };
        let owner = directory.owner(std::slice::from_ref(sender));
        let depth = receipt.path.len() - 1;
        for (upload, claim) in uploads.iter().zip(&mut *claims) {
            let name = upload.path.strip_prefix(&receipt.path[..depth]).and_then(<[String]>::first);
            if claim.owner == Owner::Nobody
                && name.is_some_and(|name| name.starts_with(stem(receipt.name())))
            {
                *claim = Claim { owner: owner.clone(), depth, time: None };
            }
        }
    }
}

/// Returns the places of the uploads that have turned out to be indexes.
fn claim_by_indexes(uploads: &[Upload], claims: &mut [Claim], directory: &Directory) -> Vec<usize> {
    let mut indexes = Vec::new();
    for (place, candidate) in uploads.iter().enumerate() {
        let extension = files::extension(Path::new(candidate.name()));
        if claims[place].owner != Owner::Nobody || !INDEX_FORMATS.contains(&&*extension) {
            continue;
        }
        let strays = uploads.iter().zip(&*claims).filter(|(_, claim)| claim.owner == Owner::Nobody);
        let strays: Vec<&Upload> = strays.map(|(upload, _)| upload).collect();
        for (name, lines) in index::entries(candidate, &strays) {
            let owner = directory.owner(&lines);
            if owner == Owner::Nobody {
                continue;
            }
            indexes.push(place);
            let time = Time::find(&lines.iter().map(String::as_str).collect::<Vec<_>>());
            let found = Claim { owner, depth: candidate.path.len() - 1, time };
            for (upload, claim) in uploads.iter().zip(&mut *claims) {
                if claim.owner == Owner::Nobody
                    && index::name_beside(candidate, upload) == Some(name)
                {
                    *claim = found.clone();
                }
            }
        }
    }
    indexes
}
