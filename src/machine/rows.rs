//! A map with one entry per row of each store.

use crate::ids::{RowId, StoreId};
use litemap::LiteMap;

/// One map per store. In a single map, a new row of the first store would shift the rows of all
/// others, which is slow when there are thousands.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Rows<V>(LiteMap<StoreId, LiteMap<RowId, V>>);

impl<V> Default for Rows<V> {
    fn default() -> Self {
        Self(LiteMap::new())
    }
}

impl<V> Rows<V> {
    pub(crate) fn get(&self, store: StoreId, row: RowId) -> Option<&V> {
        self.0.get(&store)?.get(&row)
    }

    pub(crate) fn insert(&mut self, store: StoreId, row: RowId, value: V) {
        self.0.entry(store).or_default().insert(row, value);
    }

    pub(crate) fn remove(&mut self, store: StoreId, row: RowId) {
        let Some(rows) = self.0.get_mut(&store) else { return };
        rows.remove(&row);
        // Equal contents have to be equal states.
        if rows.is_empty() {
            self.0.remove(&store);
        }
    }

    /// The entry for a row, created if it's missing.
    pub(crate) fn entry(&mut self, store: StoreId, row: RowId) -> &mut V
    where
        V: Default,
    {
        self.0.entry(store).or_default().entry(row).or_default()
    }

    /// All entries of one store.
    pub(crate) fn of_store(&mut self, store: StoreId) -> impl Iterator<Item = &mut V> {
        let rows = self.0.get_mut(&store).into_iter();
        rows.flat_map(|rows| rows.iter_mut().map(|(_, value)| value))
    }

    pub(crate) fn retain(&mut self, keeps: impl Fn(StoreId, RowId) -> bool) {
        self.0.iter_mut().for_each(|(store, rows)| rows.retain(|row, _| keeps(*store, *row)));
        self.0.retain(|_, rows| !rows.is_empty());
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (StoreId, RowId, &V)> {
        let all = self.0.iter().flat_map(|(store, rows)| rows.iter().map(move |row| (store, row)));
        all.map(|(store, (row, value))| (*store, *row, value))
    }

    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }
}
