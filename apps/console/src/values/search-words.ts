/** A word is found anywhere in a name, so a wildcard, as in `user:*:name`, only has to separate words. */
export function withoutWildcards(text: string): string {
  return /^[* ]*\*[* ]*$/.test(text) ? '' : text.replaceAll('*', ' ');
}

/** The words of a search, in lower case. A text of nothing but spaces is searched as it is. */
export function searchWordsOf(text: string): readonly string[] {
  const plain = withoutWildcards(text);
  return plain.toLowerCase().match(/\S+/g) ?? (plain === '' ? [] : [plain]);
}
