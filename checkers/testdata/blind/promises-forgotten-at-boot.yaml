about: "A tab gives a receipt, restarts, and then runs out of disk space. It evicts the ancestors of the write that it acknowledged. When their other holders are gone, a durable write can never be applied."
file: node/journal/recovery.go
find: "\tj.recallPromises()\n"
replace: ""
