/** This member was removed from its cluster and must not run. Its data is kept. */
export class MemberRemovedError extends Error {
  override readonly name = 'MemberRemovedError';

  /** @param rejoins  whether the next start sets the data aside, and joins the cluster as a new member */
  constructor(readonly rejoins: boolean = false) {
    super(
      rejoins
        ? 'the member has been removed from the cluster and added anew: it joins with empty data when it is started again'
        : 'the member has been permanently removed from the cluster',
    );
  }
}
