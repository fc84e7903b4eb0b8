/** This member was removed from its cluster and must not run. Its data is kept. */
export class MemberRemovedError extends Error {
  override readonly name = 'MemberRemovedError';

  /**
   * @param rejoins  whether the next start sets the data aside, and joins the cluster as a new member
   * @param undo  how to run on this data after all, if that is possible
   */
  constructor(
    readonly rejoins: boolean = false,
    readonly undo?: string,
  ) {
    super(
      rejoins
        ? 'the member has been removed from the cluster and added anew: it joins with empty data when it is started again'
        : 'the member has been permanently removed from the cluster',
    );
  }

  /** The steps for an operator. */
  get remedy(): string {
    const add = 'To use this machine again, add it as a new member, and start it with an empty data directory';
    return this.undo === undefined ? add : `${add}. ${this.undo}`;
  }
}
