//! Splits the command's submissions into files and rows, and finds the owner of each.

use super::{
    attempt::{self, Attempt, CanvasAttempt},
    directory::Directory,
    manifest,
    timestamp::Timestamp,
};
use crate::{
    assign::{
        bundle::{self, Bundle, Scope},
        cells::is_address,
        detector::AnswerDetector,
        item::{CellRole, Item, Origin},
        matching::Owner,
        platform,
        responses::{Identity, Response},
    },
    read::{
        Download,
        content::Body,
        upload::{Upload, stem},
    },
    words,
};
use fencelab::wording::Lang;
use fencelab_files as files;
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// Extensions that a manifest may have.
const MANIFEST_FORMATS: [&str; 8] = ["csv", "json", "tsv", "txt", "xls", "xlsx", "yaml", "yml"];

/// A file, or a list's row.
pub struct Delivery {
    pub owner: Owner,
    /// The file, folder or row that names its owner.
    pub who: String,
    /// Where the instructor finds it.
    pub place: String,
    pub attempt: Attempt,
    pub items: Vec<Item>,
    pub signature: Signature,
    /// `None` for a file, which is still read in the same way.
    pub v1_reading: Option<V1Reading>,
}

/// What release 6db2e749 made of a delivery. It only serves to keep corrections.
pub struct V1Reading {
    pub owner: Owner,
    pub signature: Signature,
    pub attempt: Attempt,
}

/// How the name beside a student's id compares with the roster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Signature {
    /// It's the student's, or there's none.
    Fits,
    /// It's nobody's: perhaps a nickname, or pinyin.
    Unknown,
    /// The id is probably mistyped.
    LikeClassmate,
}

impl Delivery {
    pub fn why_unread(&self) -> Option<&str> {
        match &self.items.first()?.content.body {
            Body::Document(why) => Some(why),
            Body::Text(_) | Body::Attachment(_) => None,
        }
    }

    pub fn is_row(&self) -> bool {
        self.items.iter().any(|item| matches!(item.origin, Origin::Cell { .. }))
    }

    pub fn has_content(&self) -> bool {
        self.items.iter().any(|item| !item.content.is_empty())
    }
}

/// # Errors
/// For a zip that can't be read, or a download without files.
pub fn collect(
    downloads: Vec<Download>,
    directory: &Directory,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Result<Vec<Delivery>, String> {
    let mut all = Vec::new();
    let has_several = downloads.len() > 1;
    for download in downloads {
        let name = download.name();
        let path = download.path.clone();
        let owner = directory.owner(std::slice::from_ref(&name));
        let scope = Scope::new(has_several, owner != Owner::Nobody);
        match Bundle::new(download, scope, detector, lang)? {
            Bundle::Single(mut item) => {
                // The instructor has named this file, so it's no mere attachment: it may be the whole class's list.
                if let (Owner::Nobody, Body::Attachment(why)) = (&owner, &item.content.body) {
                    item.content.body = Body::Document(why.clone());
                }
                let who = item.place.clone();
                let place = who.clone();
                let attempt = Attempt { path: vec![name], ..Attempt::default() };
                all.push(Delivery {
                    owner,
                    who,
                    place,
                    attempt,
                    items: vec![item],
                    signature: Signature::Fits,
                    v1_reading: None,
                });
            }
            Bundle::List(responses) => {
                let first = all.len();
                all.extend(responses.into_iter().map(|response| of_response(response, directory)));
                attempt::compare_rows(
                    all[first..].iter_mut().map(|row| &mut row.attempt).collect(),
                );
            }
            Bundle::Files { mut uploads, .. } => {
                // A folder may also have the name of the student who has collected everybody's work.
                if scope == Scope::Unknown || is_one_students(&uploads, &owner, directory) {
                    for upload in &mut uploads {
                        upload.path.insert(0, name.clone());
                    }
                }
                all.extend(of_uploads(uploads, directory));
            }
        }
        if !has_several && all.is_empty() {
            return Err(bundle::no_submissions(&path, lang));
        }
    }
    mark_files_with_other_names(&mut all, directory);
    Ok(all)
}

/// The words beside a file's id are a name only in a class where most files have their student's name.
fn mark_files_with_other_names(deliveries: &mut [Delivery], directory: &Directory) {
    let mut named_count = 0;
    let mut others = Vec::new();
    for delivery in
        deliveries.iter_mut().filter(|delivery| !delivery.is_row() && delivery.has_content())
    {
        let Owner::One(student) = delivery.owner else { continue };
        let name = delivery.who.rsplit(['/', '\\']).next().unwrap_or_default();
        let own_words = words::personal(stem(name));
        if directory.fits_name(&delivery.place, student) {
            named_count += 1;
        } else if own_words.len() > 1 && own_words.iter().any(|word| words::digits(word) > 0) {
            others.push(delivery);
        }
    }

    if named_count > others.len() {
        for delivery in others {
            delivery.signature = Signature::Unknown;
        }
    }
}

/// Whether a folder's name has an `owner`, and nothing in it names anybody else.
fn is_one_students(uploads: &[Upload], owner: &Owner, directory: &Directory) -> bool {
    let mut inner = uploads.iter().map(|upload| directory.owner(&upload.path));
    *owner != Owner::Nobody && inner.all(|inner| inner == Owner::Nobody || inner == *owner)
}

fn of_response(
    Response { submission, place, identity, v1_identity }: Response,
    directory: &Directory,
) -> Delivery {
    let mut cells = Vec::new();
    let mut column_times = BTreeMap::new();
    let mut is_unfinished = false;
    for item in submission.items.iter().filter(|item| item.has_role(CellRole::Other)) {
        let cell = item.content.as_text().unwrap_or_default();
        if v1_identity.labels.iter().any(|label| label == cell) {
            continue;
        }
        cells.push(cell);
        is_unfinished |= attempt::says_unfinished(item.name(), cell);
        if let Some(time) = Timestamp::of_cells(&[cell]) {
            column_times.insert(item.name().to_owned(), time);
        }
    }
    let attempt = Attempt { time: Timestamp::of_cells(&cells), column_times, ..Attempt::default() };

    let (owner, signature) = identify(&v1_identity, directory);
    let v1_reading = Some(V1Reading { owner, signature, attempt: attempt.clone() });
    let (owner, signature) = identify(&identity, directory);
    Delivery {
        owner,
        signature,
        place,
        who: submission.who,
        attempt: Attempt { is_unfinished, ..attempt },
        items: submission.items,
        v1_reading,
    }
}

fn identify(
    Identity { labels, stated_id, stated_name, .. }: &Identity,
    directory: &Directory,
) -> (Owner, Signature) {
    let owner = directory.owner_of_row(labels, stated_id);
    // Nobody mistypes their address into a classmate's.
    let is_by_address = labels
        .iter()
        .any(|label| is_address(label) && directory.owner(std::slice::from_ref(label)) == owner);
    let signature = match owner {
        _ if is_by_address || stated_id.is_empty() => Signature::Fits,
        Owner::One(student) if !directory.fits_name(stated_name, student) => {
            if directory.resembles_classmate(stated_name, student) {
                Signature::LikeClassmate
            } else {
                Signature::Unknown
            }
        }
        _ => Signature::Fits,
    };
    (owner, signature)
}

/// Whose a file is, and what says so.
#[derive(Clone)]
struct Claim {
    owner: Owner,
    /// The place in the file's path of the name that says it.
    depth: usize,
    time: Option<Timestamp>,
}

fn of_uploads(uploads: Vec<Upload>, directory: &Directory) -> Vec<Delivery> {
    let mut claims: Vec<Claim> = uploads.iter().map(|upload| by_path(upload, directory)).collect();
    drop_namesakes(&uploads, &mut claims, directory);
    claim_by_senders(&uploads, &mut claims, directory);
    let manifests = claim_by_manifests(&uploads, &mut claims, directory);
    let mut deliveries = Vec::new();
    for (place, (upload, claim)) in uploads.into_iter().zip(claims).enumerate() {
        if !manifests.contains(&place) {
            deliveries.push(of_upload(upload, claim));
        }
    }
    mark_canvas_attempts(&mut deliveries);
    deliveries
}

/// A student's files in one folder are one attempt, unless only some of them are late.
fn mark_canvas_attempts(deliveries: &mut [Delivery]) {
    let mut attempts: BTreeMap<_, Vec<(usize, Option<u64>)>> = BTreeMap::new();
    for (place, delivery) in deliveries.iter().enumerate() {
        let Some(file) = platform::of_canvas(&delivery.who) else { continue };
        let folder: Vec<String> = delivery
            .attempt
            .path
            .iter()
            .take_while(|name| **name != delivery.who)
            .cloned()
            .collect();
        // The 2 in `ana_2026001_2_price.sql` is more likely a question's number.
        let file_id = file.file_id.filter(|id| id.len() > 2).and_then(|id| id.parse().ok());
        attempts.entry((folder, file.student.id, file.is_late)).or_default().push((place, file_id));
    }

    for ((_, user_id, is_late), files) in attempts {
        let last_file_id = files.iter().filter_map(|(_, file_id)| *file_id).max();
        let attempt = CanvasAttempt { user_id, is_late, last_file_id };
        for (place, _) in files {
            deliveries[place].attempt.canvas = Some(attempt.clone());
        }
    }
}

fn of_upload(upload: Upload, Claim { owner, depth, time }: Claim) -> Delivery {
    let has_prefix = depth + 1 == upload.path.len();
    let folder_count = upload.path.len() - 1;
    let attempt = Attempt {
        path: upload.path[..folder_count.max(depth + 1)].to_vec(),
        time,
        ..Attempt::default()
    };
    let who = upload.path[depth].clone();
    let item = Item::of_file(upload, has_prefix);
    Delivery {
        owner,
        who,
        place: item.place.clone(),
        attempt,
        items: vec![item],
        signature: Signature::Fits,
        v1_reading: None,
    }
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
    let by_path = sorted_by_path(uploads);
    for receipt in uploads {
        let Some(sender) = &receipt.content.sender else { continue };
        let owner = directory.owner(std::slice::from_ref(sender));
        let depth = receipt.path.len() - 1;
        for place in beginning_with(&by_path, &receipt.path[..depth], stem(receipt.name())) {
            if claims[place].owner == Owner::Nobody {
                claims[place] = Claim { owner: owner.clone(), depth, time: None };
            }
        }
    }
}

/// Returns the places of the uploads that have turned out to be manifests.
fn claim_by_manifests(
    uploads: &[Upload],
    claims: &mut [Claim],
    directory: &Directory,
) -> BTreeSet<usize> {
    let by_path = sorted_by_path(uploads);
    let mut manifests = BTreeSet::new();
    let mut strays_by_folder = BTreeMap::new();
    for (place, candidate) in uploads.iter().enumerate() {
        let extension = files::extension(Path::new(candidate.name()));
        if claims[place].owner != Owner::Nobody || !MANIFEST_FORMATS.contains(&&*extension) {
            continue;
        }
        let folder = &candidate.path[..candidate.path.len() - 1];
        let strays = strays_by_folder.entry(folder).or_insert_with(|| {
            let mut places = beginning_with(&by_path, folder, "");
            places.retain(|place| claims[*place].owner == Owner::Nobody);
            manifest::by_word(places.iter().map(|place| &*uploads[*place].path[folder.len()]))
        });
        for (name, lines) in manifest::entries(candidate, strays) {
            let owner = directory.owner(&lines);
            if owner == Owner::Nobody {
                continue;
            }
            manifests.insert(place);
            strays_by_folder.remove(folder);
            let time = Timestamp::find(&lines.iter().map(String::as_str).collect::<Vec<_>>());
            let found = Claim { owner, depth: folder.len(), time };
            for other in beginning_with(&by_path, folder, name) {
                if claims[other].owner == Owner::Nobody && uploads[other].path[folder.len()] == name
                {
                    claims[other] = found.clone();
                }
            }
        }
    }
    manifests
}

/// Each upload's path and place.
fn sorted_by_path(uploads: &[Upload]) -> BTreeSet<(&[String], usize)> {
    uploads.iter().map(|upload| &upload.path[..]).zip(0..).collect()
}

/// The places of the uploads below `folder` whose next name begins with `prefix`.
fn beginning_with(
    by_path: &BTreeSet<(&[String], usize)>,
    folder: &[String],
    prefix: &str,
) -> Vec<usize> {
    let first = [folder, &[prefix.to_owned()]].concat();
    let found = by_path.range((&first[..], 0)..).take_while(|(path, _)| {
        let name = path.strip_prefix(folder).and_then(<[String]>::first);
        name.is_some_and(|name| name.starts_with(prefix))
    });
    found.map(|(_, place)| *place).collect()
}
