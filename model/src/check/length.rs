//! The length of a property's shortest violation, for a text that shows a stored or a chosen path.

use fencepost_engine::limits::Silent;
use fencepost_registry::{ModelInstance, Registry};

use crate::cause::Diagnoser;
use crate::matrix::Matrix;

/// The length in the matrix. A row of random walks has only the shortest that they found.
pub(crate) fn recorded(matrix: &Matrix, configuration: &str, property: &str) -> Option<usize> {
    let row = matrix.row(configuration).filter(|row| row.simulated.is_none())?;
    usize::try_from(*row.fails.get(property)?).ok()
}

/// The length in the matrix, or else the one that a short search finds. `None` if neither knows it.
pub(crate) fn shortest(instance: &dyn ModelInstance, property: &str, registry: &Registry) -> Option<usize> {
    let searched = || {
        let index = instance.find_property(property).ok().filter(|_| instance.walks().is_none())?;
        let found = instance.shortest(index, &Diagnoser::quick(registry).limits, &Silent);
        Some(found.path.filter(|_| found.cut.is_none())?.steps())
    };
    recorded(&Matrix::embedded(instance.model()), instance.name(), property).or_else(searched)
}
