//! Shows a function from names to contents as the file system that tower-http serves.

use std::{
    future::{Ready, ready},
    io::{self, Cursor, ErrorKind, SeekFrom},
    path::{Component, Path, PathBuf},
    pin::Pin,
    sync::Arc,
    task::{Context, Poll},
    time::SystemTime,
};
use tokio::{
    io::{AsyncRead, AsyncSeek, ReadBuf},
    task::spawn_blocking,
};
use tower_http::services::fs::{Backend, File, Metadata};

type Files = dyn Fn(&str) -> Option<Vec<u8>> + Send + Sync;
type Pending<T> = Pin<Box<dyn Future<Output = io::Result<T>> + Send>>;

/// The files of a site. A folder exists if it has an `index.html`.
#[derive(Clone)]
pub struct Site(Arc<Files>);

impl Site {
    pub fn new(files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static) -> Self {
        Self(Arc::new(files))
    }

    /// tower-http has already refused any path that leads out of the site.
    async fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let parts = path.components().filter(|part| *part != Component::CurDir);
        let name = Vec::from_iter(parts.map(|part| part.as_os_str().to_string_lossy())).join("/");
        let files = Arc::clone(&self.0);
        let content = spawn_blocking(move || files(&name)).await?;
        content.ok_or_else(|| ErrorKind::NotFound.into())
    }
}

impl Backend for Site {
    type File = OpenFile;
    type Metadata = Entry;
    type OpenFuture = Pending<OpenFile>;
    type MetadataFuture = Pending<Entry>;

    fn open(&self, path: PathBuf) -> Pending<OpenFile> {
        let site = self.clone();
        Box::pin(async move { Ok(OpenFile(Cursor::new(site.read(&path).await?))) })
    }

    fn metadata(&self, path: PathBuf) -> Pending<Entry> {
        let site = self.clone();
        Box::pin(async move {
            if site.read(&path.join("index.html")).await.is_ok() {
                return Ok(Entry::Folder);
            }
            Ok(Entry::File { length: site.read(&path).await?.len() })
        })
    }
}

pub enum Entry {
    Folder,
    File { length: usize },
}

impl Metadata for Entry {
    fn is_dir(&self) -> bool {
        matches!(self, Self::Folder)
    }

    /// Without a date, no browser is told that its copy is still good.
    fn modified(&self) -> io::Result<SystemTime> {
        Err(ErrorKind::Unsupported.into())
    }

    fn len(&self) -> u64 {
        match self {
            Self::Folder => 0,
            Self::File { length } => *length as u64,
        }
    }
}

pub struct OpenFile(Cursor<Vec<u8>>);

impl File for OpenFile {
    type Metadata = Entry;
    type MetadataFuture<'a> = Ready<io::Result<Entry>>;

    fn metadata(&self) -> Self::MetadataFuture<'_> {
        ready(Ok(Entry::File { length: self.0.get_ref().len() }))
    }
}

impl AsyncRead for OpenFile {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(context, buffer)
    }
}

impl AsyncSeek for OpenFile {
    fn start_seek(mut self: Pin<&mut Self>, position: SeekFrom) -> io::Result<()> {
        Pin::new(&mut self.0).start_seek(position)
    }

    fn poll_complete(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<u64>> {
        Pin::new(&mut self.0).poll_complete(context)
    }
}
