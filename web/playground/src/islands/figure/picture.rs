//! The picture of a figure, with its slider.

use super::FigureContext;
use crate::surface::{Surface, grip};
use fencelab_diagram::{
    controls::Act,
    layout::FigureAxis,
    paint::{Grip, scene},
};
use yew::prelude::*;

/// Draws the picture in the element `place`, which is `width` pixels wide.
pub(super) fn view(view: &FigureContext, surface: &Surface, place: NodeRef, width: f64) -> Html {
    let FigureContext { figure, props, .. } = *view;
    let layout = FigureAxis::of(figure).layout(&figure.story, width);
    let drawing = scene::of_figure(figure, &layout, props.lang, props.still);

    let slider = Grip::of(figure, props.lang, props.still);
    let listener = slider.map(|slider| grip::listener(&slider, &layout, view.on(Act::Grip)));
    surface.show(html! { <div class="fl-figure" ref={place} /> }, drawing, listener)
}
