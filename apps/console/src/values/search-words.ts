/** The words of a search, in lower case. A text of nothing but spaces is searched as it is. */
export function searchWordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/\S+/g) ?? (text === '' ? [] : [text]);
}
