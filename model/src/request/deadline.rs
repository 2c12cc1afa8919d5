//! Ends the read of a user's file at `--time-limit`. Opening or reading a pipe blocks until someone writes to it.

use std::path::Path;
use std::sync::mpsc;
use std::time::Instant;

use super::watchdog;
use crate::error::CliError;

/// Calls `read` on `path`, and gives up at the time limit unless the path is a regular file.
pub(crate) fn read_in_time<T: Send + 'static>(
    path: &Path,
    read: impl FnOnce(&Path) -> T + Send + 'static,
) -> Result<T, CliError> {
    let Some(deadline) = watchdog::deadline() else { return Ok(read(path)) };
    if path.is_file() || !path.exists() {
        return Ok(read(path));
    }
    let (sender, receiver) = mpsc::channel();
    let owned = path.to_owned();
    let reader = std::thread::spawn(move || drop(sender.send(read(&owned))));
    match receiver.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
        Ok(contents) => Ok(contents),
        Err(mpsc::RecvTimeoutError::Timeout) => Err(CliError::StillReading(path.to_owned())),
        Err(mpsc::RecvTimeoutError::Disconnected) => {
            std::panic::resume_unwind(reader.join().expect_err("the reader has sent nothing, so it has panicked"))
        }
    }
}
