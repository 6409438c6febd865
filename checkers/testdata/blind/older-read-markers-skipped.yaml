about: "Chat's index is built or updated with several of the user's markers at once, and the last one does not cover all that earlier ones do, as with two devices. Messages that the user has read are shown and counted as unread."
file: node/internal/apps/chat/unread.go
find: "st.settleFrom = min(st.settleFrom, from)"
replace: "st.settleFrom = max(st.settleFrom, from)"
