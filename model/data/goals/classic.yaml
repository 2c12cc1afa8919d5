contained:
  fencing/classic-group/model/transaction/owner: fencing/classic-group/model/transaction/commits-in-rebalance
