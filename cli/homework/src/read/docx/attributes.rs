//! Reads the attributes of Word's XML elements, whatever their namespace prefix is.

use quick_xml::events::BytesStart;

pub fn attribute(element: &BytesStart, name: &str) -> Option<String> {
    let mut attributes = element.attributes().flatten();
    let found = attributes.find(|attribute| attribute.key.local_name().as_ref() == name)?;
    Some(found.value.into_owned())
}

pub fn is_on(format: &BytesStart) -> bool {
    attribute(format, "val").is_none_or(|value| !["0", "false", "off"].contains(&&*value))
}

pub fn length(element: &BytesStart, name: &str) -> Option<usize> {
    attribute(element, name)?.parse::<u16>().ok().map(usize::from)
}
